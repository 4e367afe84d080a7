# lab: failover-timing
# title: The only load balancer loses power
# after: shared/cp-1-leads.sh
lab power-off lb-1
sleep 12
lab power-on lb-1
until kubectl --request-timeout=2s get --raw /readyz; do sleep 0.5; done
