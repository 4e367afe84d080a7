# task: again
# shellcheck disable=SC2154 # common.sh sets the variable.
lab power-off "$worker" || true
kubectl -n shop delete statefulset payments
kubectl -n shop delete pod payments-0 --force
lab plug "$worker"
lab power-on "$worker"
sed 's/kind: StatefulSet/kind: Deployment/' ~/manifests/payments.yaml | kubectl apply -f -
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
