# task: again
# The Service keeps the Pods of silent workers, and also the Pod of a dead one.
ignore_readiness
repair_and_test
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
