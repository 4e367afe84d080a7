# task: standby
# Only one balancer has the address, because the other one no longer takes part.
ssh lb-1 systemctl stop keepalived
adapt_keepalived_config
start_keepalived_on_lb_2
