# lab: failover-timing
# title: A worker loses power
# after: shared/cp-1-leads.sh
lab power-off w-1
kubectl wait --for=condition=Ready=Unknown node/w-1 --timeout=90s
