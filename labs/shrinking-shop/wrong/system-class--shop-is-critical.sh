# task: never-again
stop_newcomer
kubectl -n shop patch deployment catalog cart checkout \
  -p '{"spec":{"template":{"spec":{"priorityClassName":"system-cluster-critical"}}}}'
kubectl -n shop rollout status deployments --timeout=90s
start_test
while [[ $(lab check never-again) == *test-running* ]]; do sleep 2; done
