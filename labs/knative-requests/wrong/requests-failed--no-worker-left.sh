# task: drained
# Cordons both workers, so that the shop's Pod has no node to move to.
$K patch hpa activator -p '{"spec":{"minReplicas":2}}'
allow_one_disruption
$K wait deployment activator --for=jsonpath='{.status.readyReplicas}'=2 --timeout=120s
$K wait pdb activator-pdb --for=jsonpath='{.status.disruptionsAllowed}'=1 --timeout=60s
kubectl cordon w-1 w-2
# shellcheck disable=SC2154 # common.sh sets it
kubectl drain "$node" --ignore-daemonsets --timeout=15s || true
