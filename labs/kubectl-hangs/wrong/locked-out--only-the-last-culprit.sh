# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# The next faulty release comes from another vendor.
send_away catch-all "$namespace"
rescue -n "$namespace" rollout undo "daemonset/$agent"
start_test
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
