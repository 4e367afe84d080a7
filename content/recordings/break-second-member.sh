# lab: failover-timing
# title: A second etcd member fails, and comes back
# after: shared/cp-1-leads.sh
lab power-off cp-3
sleep 5
lab power-off cp-2
sleep 16
lab power-on cp-2
until kubectl --request-timeout=2s create configmap back; do sleep 0.5; done
