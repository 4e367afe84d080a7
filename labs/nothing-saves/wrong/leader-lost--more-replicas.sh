# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# The worker continues, and the webhook gets Pods on both workers. Every write still depends on them.
while curl -sf -m 2 http://lb/; do sleep 0.2; done
lab thaw "$worker"
until kubectl -n "$namespace" scale deployment "$namespace" --replicas=3; do sleep 1; done
kubectl -n "$namespace" rollout status deployment "$namespace"
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
