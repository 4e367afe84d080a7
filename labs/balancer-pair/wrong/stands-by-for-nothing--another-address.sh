# task: standby
# lb-2 is the master of an address of its own, so it would never take over the shared one.
adapt_keepalived_config -e 's/virtual_router_id 51/virtual_router_id 52/' -e 's,172.30.0.10/,172.30.0.99/,'
start_keepalived_on_lb_2
