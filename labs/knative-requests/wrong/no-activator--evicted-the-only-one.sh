# task: drained
# Lets the budget give up the only activator.
allow_one_disruption
kubectl drain "$node" --ignore-daemonsets --timeout=15s || true
