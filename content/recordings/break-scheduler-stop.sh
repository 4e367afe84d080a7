# lab: failover-timing
# title: The active scheduler shuts down cleanly
# after: shared/cp-1-leads.sh
lab term cp-1/kube-scheduler
sleep 5
