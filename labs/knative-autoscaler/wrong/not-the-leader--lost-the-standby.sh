# task: standby
# Powers off the worker of the standby.
run_two_autoscalers
if [ "$(node_of_leader)" = w-1 ]; then lab power-off w-2; else lab power-off w-1; fi
