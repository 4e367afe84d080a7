# lab: failover-timing
# title: The active scheduler crashes
# after: shared/cp-1-leads.sh
lab kill cp-1/kube-scheduler
sleep 20
