# task: standby
# Starts the second autoscaler while the other worker is cordoned, so that both are lost together.
node=$(node_of_leader)
kubectl cordon w-1 w-2
kubectl uncordon "$node"
run_two_autoscalers
lab power-off "$node"
