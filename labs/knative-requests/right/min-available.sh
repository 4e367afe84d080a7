#!/usr/bin/env bash
# Keeps minAvailable in the budget, and drains the worker before report has ever been asked for.
# tasks: drained
K="kubectl -n knative-serving"
node=$($K get pods -l app=activator -o jsonpath='{.items[0].spec.nodeName}')
kubectl cordon "$node" # so the second activator starts on the other worker
$K patch hpa activator -p '{"spec":{"minReplicas":2}}'
$K patch pdb activator-pdb --type merge -p '{"spec":{"minAvailable":1}}'
$K wait deployment activator --for=jsonpath='{.status.readyReplicas}'=2 --timeout=120s
kubectl drain "$node" --ignore-daemonsets --timeout=180s
kubectl uncordon "$node"
