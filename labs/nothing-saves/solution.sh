#!/usr/bin/env bash
# Finds what every write waits for, limits that webhook to what it checks, and lets the cluster recover by itself.
until_passed() { # TASK
  until lab check "$1" >/dev/null; do sleep 2; done
}

# Reads are fast. A write takes 10 s, and then fails or succeeds, depending on the failure policy.
kubectl get nodes
kubectl create configmap test || true

configuration=$(kubectl get validatingwebhookconfigurations -o jsonpath='{.items[0].metadata.name}')
namespace=$(kubectl get validatingwebhookconfiguration "$configuration" -o jsonpath='{.webhooks[0].clientConfig.service.namespace}')
worker=$(kubectl -n "$namespace" get pods -o jsonpath='{.items[0].spec.nodeName}')
lab answer cause "$configuration"

# The webhook checks only Pods. It must not be asked about its own Pods, or about those of the cluster itself.
kubectl patch validatingwebhookconfiguration "$configuration" --type=json -p '[
  {"op": "replace", "path": "/webhooks/0/rules", "value": [
    {"operations": ["CREATE", "UPDATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}]},
  {"op": "replace", "path": "/webhooks/0/namespaceSelector", "value": {"matchExpressions": [
    {"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system", "'"$namespace"'"]}]}}]'
until_passed no-shortcut

lab power-off "$worker"
lab power-on "$worker"
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
