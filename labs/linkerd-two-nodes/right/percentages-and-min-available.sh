#!/usr/bin/env bash
# tasks: blocked-update cured
# Updates destination with an annotation of its own, then repairs with two replicas, no surge, maxUnavailable 50% and budgets of minAvailable 1.
k() { kubectl -n linkerd "$@"; }
k patch deployment linkerd-destination --type=merge -p '{"spec":{"template":{"metadata":{"annotations":{"example.org/change":"1"}}}}}'
sleep 32
k get pods -o wide
for d in linkerd-identity linkerd-destination linkerd-proxy-injector; do
  k patch deployment $d --type=merge -p '{"spec":{"replicas":2,"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":"50%"}}}}'
done
for b in $(k get pdb -o name); do
  k patch "$b" --type=merge -p '{"spec":{"maxUnavailable":null,"minAvailable":1}}'
done
k rollout status deployment/linkerd-destination --timeout=40s || true
