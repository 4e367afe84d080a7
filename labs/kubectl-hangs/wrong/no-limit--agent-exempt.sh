# task: again
send_away exempt logging monitoring security
start_test
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
