# task: again
# Waits for a fixed time instead of a symptom, and then repairs as in the outage.
ignore_readiness
kubectl -n shop patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'
ssh lb-1 'sed -i "s/server via-cp-1 .*/server w-1 w-1:30080 no-check\n    server w-2 w-2:30080 no-check/" /etc/haproxy/haproxy.cfg'
repair_and_test
sleep 30
ssh lb-1 'echo disable server shop/w-1 | socat - /var/lib/haproxy/admin.sock'
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
