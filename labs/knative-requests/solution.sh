#!/usr/bin/env bash
# Starts report from zero, kills the activator while it holds a request, and drains a worker with one of two activators.
K="kubectl -n knative-serving"
until_seen() { # TASK
  until lab check "$1" >/dev/null; do sleep 1; done
}
activator=$($K get pods -l app=activator -o jsonpath='{.items[0].metadata.name}')
node=$($K get pod "$activator" -o jsonpath='{.spec.nodeName}')

curl -sS http://cp-1/report
until_seen from-zero
kubectl wait serverlessservice report-00001 --for=condition=Ready=Unknown --timeout=60s # no endpoint is left

curl -sS http://cp-1/report &
# The autoscaler asks for a Pod when the activator has reported the request.
kubectl wait deployment report-00001-deployment --for=jsonpath='{.spec.replicas}'=1 --timeout=60s
lab kill "pod/knative-serving/$activator"
wait
until_seen held-lost

$K patch hpa activator -p '{"spec":{"minReplicas":2}}'
$K patch pdb activator-pdb --type merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'
$K wait deployment activator --for=jsonpath='{.status.readyReplicas}'=2 --timeout=120s
kubectl drain "$node" --ignore-daemonsets --timeout=180s
kubectl uncordon "$node"
until_seen drained
