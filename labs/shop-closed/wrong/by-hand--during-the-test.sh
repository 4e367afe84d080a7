# task: again
# Prepares nothing, waits until a worker is marked, and repairs it as in the outage.
repair_and_test
kubectl wait node w-1 --for=condition=Ready=Unknown --timeout=90s
# by hand:
kubectl -n shop patch service shop -p '{"spec":{"publishNotReadyAddresses":true}}'
