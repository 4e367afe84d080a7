#!/usr/bin/env bash
# Replaces the Pod of stock three times: without identity, without destination, and without one of two workers.
until_passed() { # TASK
  until lab check "$1" >/dev/null; do sleep 2; done
}
stop() { # COMPONENT
  kubectl -n linkerd scale deployment "linkerd-$1" --replicas=0
  kubectl -n linkerd wait --for=delete pod -l "linkerd.io/control-plane-component=$1" --timeout=90s
}

stop identity
kubectl -n shop rollout restart deployment/stock
until [[ $(lab check identity-down --json) == *still-waits* ]]; do sleep 2; done
kubectl -n linkerd scale deployment linkerd-identity --replicas=1
kubectl -n shop rollout status deployment/stock --timeout=180s
until_passed identity-down

stop destination
kubectl -n shop rollout restart deployment/stock
until_passed destination-down

kubectl -n linkerd scale deployments --all --replicas=2
until_passed recovered
until_passed redundant

# The Lease may still name the Pod that was stopped above.
until
  holder=$(kubectl -n linkerd get lease policy-controller-write -o jsonpath='{.spec.holderIdentity}')
  node=$(kubectl -n linkerd get pod "$holder" -o jsonpath='{.spec.nodeName}')
do sleep 2; done
lab answer lease-holder "$holder"
lab power-off "$node"
until_passed holder-lost

kubectl wait --for=condition=Ready=Unknown "node/$node" --timeout=90s
kubectl -n shop rollout restart deployment/stock
until_passed rollout-survives
