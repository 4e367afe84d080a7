# task: again
# HAProxy checks each Pod, but the tolerations still run out. The returning kubelets stop both Pods together.
ignore_readiness
kubectl -n shop patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'
ssh lb-1 'sed -i "s/server via-cp-1 .*/server w-1 w-1:30080\n    server w-2 w-2:30080/" /etc/haproxy/haproxy.cfg'
repair_and_test
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
