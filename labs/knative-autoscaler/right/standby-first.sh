#!/usr/bin/env bash
# Adds the standby before the first outage, by a patch, and keeps it off the leader's worker with a cordon.
# tasks: standby
K="kubectl -n knative-serving"
node=$($K get pods -l app=autoscaler -o jsonpath='{.items[0].spec.nodeName}')
kubectl cordon "$node"
$K patch deployment autoscaler -p '{"spec":{"replicas":2}}'
$K rollout status deployment autoscaler --timeout=120s
lab power-off "$node"
until curl -sSf http://cp-1/report; do sleep 1; done
