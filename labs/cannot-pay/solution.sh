#!/usr/bin/env bash
# Makes sure that the lost worker is off before its Pod is replaced. Then lets the ledger refuse an old writer.
until_passed() { # TASK
  until lab check "$1" >/dev/null; do sleep 2; done
}

worker=$(kubectl -n shop get pod payments-0 -o jsonpath='{.spec.nodeName}')
kubectl wait --for=condition=Ready=Unknown "node/$worker" --timeout=90s

# The cluster cannot know whether the Pod still runs, but the ledger knows.
if curl -sf http://w-3:8090/health/bookings; then
  lab answer cause "$worker network"
  lab power-off "$worker"
else
  lab answer cause "$worker power"
fi
kubectl taint node "$worker" node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
until_passed serve

lab plug "$worker"
lab power-on "$worker"
kubectl taint node "$worker" node.kubernetes.io/out-of-service-
until_passed tidy

# A Deployment replaces its Pod without waiting for the old one. Each new Pod gets a higher token, which shuts the old one out.
# shellcheck disable=SC2016 # The Pod's shell expands the variables.
sed -i -e 's/kind: StatefulSet/kind: Deployment/' \
  -e 's/while true; do/until token=$(ask tokens); do sleep 1; done; &/' \
  -e 's/"next"/"next?token=$token"/' \
  -e 's/"entries?/&token=$token\&/' ~/manifests/payments.yaml
kubectl apply -f ~/manifests/payments.yaml
kubectl -n shop rollout status deployment/payments
kubectl -n shop delete statefulset payments --cascade=foreground

until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
