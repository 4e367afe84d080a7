# lab: failover-timing
# title: The leader's node loses power
# after: shared/cp-1-leads.sh
lab power-off cp-1
sleep 24
