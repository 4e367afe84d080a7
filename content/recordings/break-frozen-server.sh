# lab: failover-timing
# title: An API server freezes, and thaws
# after: shared/cp-1-leads.sh
lab freeze cp-2/kube-apiserver
sleep 12
lab thaw cp-2/kube-apiserver
