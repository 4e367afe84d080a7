# lab: failover-timing
# title: A standby's node loses power
# after: shared/cp-1-leads.sh
lab power-off cp-3
sleep 10
