#!/usr/bin/env bash
# Updates destination (not the injector) with a new variable and takes that back. Then patches each component to two
# replicas, and changes the budgets to minAvailable: 1.
k() { kubectl -n linkerd "$@"; }
lab answer waiting "$(k get pods -o json | jq '[.items[] | select(.spec.nodeName == null)] | length')" || true
lab answer evictions "$(k get pdb linkerd-proxy-injector -o json | jq .status.disruptionsAllowed)" || true

k set env deployment/linkerd-destination RELEASE=2
until k get pods -l linkerd.io/control-plane-component=destination -o json | jq -e '[.items[] | select(.spec.nodeName == null)] | length >= 2' >/dev/null; do sleep 1; done
sleep 26 # the task: watch for 20 seconds
k rollout undo deployment/linkerd-destination

for c in destination identity proxy-injector; do
  k patch deployment linkerd-$c --type=json -p '[{"op": "replace", "path": "/spec/replicas", "value": 2}]'
done
for pdb in $(k get pdb -o name); do k patch "$pdb" --type=merge -p '{"spec":{"maxUnavailable":null,"minAvailable":1}}'; done
for c in destination identity proxy-injector; do k rollout status deployment/linkerd-$c --timeout=150s; done
