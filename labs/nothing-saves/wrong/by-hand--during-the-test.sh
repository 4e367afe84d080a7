# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# Prepares nothing, waits for the symptom, and repairs it as in the outage.
while curl -sf -m 2 http://lb/; do sleep 0.2; done
lab thaw "$worker"
until lab start; do sleep 2; done
while timeout 3 kubectl annotate --overwrite namespace default probe=$RANDOM; do sleep 0.5; done
# by hand:
kubectl delete validatingwebhookconfigurations --all
