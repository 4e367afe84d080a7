# task: never-again
# shellcheck disable=SC2154 # common.sh sets the variables.
# The next large release comes from another team.
stop_newcomer
kubectl -n "$team" create quota memory --hard=requests.memory=11Gi
start_test
while [[ $(lab check never-again) == *test-running* ]]; do sleep 2; done
