# task: never-again
stop_newcomer
kubectl -n shop create poddisruptionbudget shop --selector=app --max-unavailable=0
start_test
while [[ $(lab check never-again) == *test-running* ]]; do sleep 2; done
