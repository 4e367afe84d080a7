# task: again
# Waits for a fixed time instead of a symptom, and then repairs as in the outage.
mitigate_and_test
sleep 25
leader=$(ssh cp-1 etcdctl endpoint status --cluster | awk -F'[:/]' '/, true, false,/ { print "cp-" substr($4, length($4)) }')
hand_over "$leader"
out_of_rotation "$leader"
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
