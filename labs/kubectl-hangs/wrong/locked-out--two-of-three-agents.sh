# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# Limits the culprit, and the agent that a first test might have named. The third agent can still take the seats.
send_away catch-all "$namespace" "$(printf '%s\n' logging monitoring security | grep -vx "$namespace" | sed -n 1p)"
rescue -n "$namespace" rollout undo "daemonset/$agent"
start_test
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
