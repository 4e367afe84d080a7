# lab: failover-timing
# title: The leader's node is cut off from the network
# after: shared/cp-1-leads.sh
lab unplug cp-1
sleep 24
