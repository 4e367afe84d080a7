# task: drained
# Lets the budget give up the only activator.
allow_one_disruption
# shellcheck disable=SC2154 # common.sh sets it
kubectl drain "$node" --ignore-daemonsets --timeout=15s || true
