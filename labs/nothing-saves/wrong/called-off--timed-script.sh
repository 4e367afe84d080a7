# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# Waits for a fixed time instead of a symptom, and then repairs as in the outage.
while curl -sf -m 2 http://lb/; do sleep 0.2; done
lab thaw "$worker"
until lab start; do sleep 2; done
sleep 20
kubectl delete "$configuration"
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
