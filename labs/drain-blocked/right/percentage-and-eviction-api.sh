#!/usr/bin/env bash
# The budget stays a percentage (60 % of 3 rounds up to 2), and the last Pod's worker is drained without
# kubectl drain: a cordon, and then the Eviction API for each of its Pods.
lab answer wanted "$(kubectl get pdb web -o jsonpath='{.status.desiredHealthy}')" || true
kubectl get pdb web -o json | jq '.spec.minAvailable = "60%" | del(.status, .metadata.resourceVersion)' | kubectl apply -f -
until [ "$(kubectl get pdb web -o jsonpath='{.status.disruptionsAllowed}')" = 1 ]; do sleep 1; done
worker=$(kubectl get pods -l app=web -o json | jq -r '.items[-1].spec.nodeName')
kubectl patch node "$worker" -p '{"spec":{"unschedulable":true}}'
pods() {
  kubectl get pods -A --field-selector "spec.nodeName=$worker" -o json |
    jq -r '.items[].metadata | select((.ownerReferences[0].kind // "") | IN("DaemonSet", "Node") | not) | "\(.namespace)/\(.name)"'
}
for pod in $(pods); do
  jq -n --arg ns "${pod%/*}" --arg name "${pod#*/}" '{apiVersion: "policy/v1", kind: "Eviction", metadata: {namespace: $ns, name: $name}}' >~/eviction.json
  until kubectl create --raw "/api/v1/namespaces/${pod%/*}/pods/${pod#*/}/eviction" -f ~/eviction.json; do sleep 1; done
done
until [ -z "$(pods)" ]; do sleep 1; done
kubectl rollout status deployment/web --timeout=90s
