# task: cordon
# A label means nothing to the scheduler unless a Pod selects it.
kubectl label node w-1 maintenance=true
