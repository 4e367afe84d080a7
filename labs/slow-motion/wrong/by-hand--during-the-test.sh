# task: again
# Prepares nothing, waits for the symptom, and repairs it as in the outage.
mitigate_and_test
# shellcheck disable=SC2072 # curl prints six decimals, so the texts compare like the numbers.
until [[ $(curl -sk -o /dev/null -w '%{time_total}' https://lb:6443/readyz) > 0.25 || $(lab check again) != *test-running* ]]; do sleep 0.5; done
# by hand:
leader=$(ssh cp-1 etcdctl endpoint status --cluster | awk -F'[:/]' '/, true, false,/ { print "cp-" substr($4, length($4)) }')
ssh "$leader" 'etcdctl --command-timeout 20s move-leader $(etcdctl member list | grep -v $(hostname) | head -1 | cut -d, -f1)'
ssh lb-1 "echo disable server kube-apiservers/$leader | socat - /var/lib/haproxy/admin.sock"
