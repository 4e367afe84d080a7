#!/usr/bin/env bash
# tasks: autoscaler-address old-patch
# Takes the address from the autoscaler's Pod, and restarts the controller by scaling it to zero and back, with the ConfigMap replaced in between.
k() { kubectl -n knative-serving "$@"; }
holder=$(k get lease autoscaler-bucket-00-of-01 -o jsonpath='{.spec.holderIdentity}')
lab answer autoscaler-address "$(k get pod "${holder%%_*}" -o jsonpath='{.status.podIP}')" || true
k scale deployment controller --replicas=0
k wait --for=delete pod -l app=controller --timeout=20s || true
k get configmap config-leader-election -o json | jq '.data.enabledComponents = "webhook"' | k replace -f -
k scale deployment controller --replicas=1
k rollout status deployment controller --timeout=30s || true
k get leases
