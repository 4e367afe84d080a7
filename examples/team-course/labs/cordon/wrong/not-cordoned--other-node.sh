# task: cordon
# Cordons the control plane instead of the worker.
kubectl cordon cp-1
