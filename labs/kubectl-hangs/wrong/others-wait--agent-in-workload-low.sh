# task: again
# The administrators get their level back, and the agents take that of all applications.
send_away workload-low logging monitoring security
start_test
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
