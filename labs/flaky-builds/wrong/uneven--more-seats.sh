# task: again
# No request fails any more, but a rolling restart still leaves most of the work to one server.
kubectl patch prioritylevelconfiguration ci --type=merge -p '{"spec": {"limited": {"nominalConcurrencyShares": 40}}}'
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
