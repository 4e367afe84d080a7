# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# Prepares nothing, waits for the symptom, and repairs it as in the outage.
while curl -sf -m 2 http://lb/; do sleep 0.2; done
lab plug "$worker"
lab power-on "$worker" || true
until lab start; do sleep 2; done
sleep 15 # The test may first move the Pod.
until_page
while curl -sf -m 2 http://lb/; do sleep 0.5; done
# by hand:
worker=$(kubectl -n shop get pod payments-0 -o jsonpath='{.spec.nodeName}')
lab power-off "$worker"
kubectl taint node "$worker" node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
