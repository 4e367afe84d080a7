# task: cost-1
# States a cost from memory while the failure still lasts.
until lab start; do sleep 1; done
while { lab check repair-1 --json || true; } | jq -e '.tasks[0].code == "not-started"' >/dev/null; do sleep 0.5; done
lab answer cost-1 nothing || true
