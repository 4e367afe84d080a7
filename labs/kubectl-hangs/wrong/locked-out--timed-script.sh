# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# Waits for a fixed time instead of a symptom, and then repairs as in the outage.
rescue -n "$namespace" rollout undo "daemonset/$agent"
start_test
sleep 25
for name in log-shipper node-stats pod-scanner; do
  kubectl --as rescue --as-group system:masters patch flowschema $name --type merge -p '{"spec":{"priorityLevelConfiguration":{"name":"catch-all"}}}'
done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
