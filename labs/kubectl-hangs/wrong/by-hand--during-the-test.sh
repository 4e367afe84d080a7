# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# Prepares nothing, waits for the symptom, and repairs it as in the outage.
rescue -n "$namespace" rollout undo "daemonset/$agent"
start_test
while timeout 3 kubectl get nodes; do sleep 1; done
# by hand:
for name in log-shipper node-stats pod-scanner; do
  kubectl --as rescue --as-group system:masters patch flowschema $name --type merge -p '{"spec":{"priorityLevelConfiguration":{"name":"catch-all"}}}'
done
