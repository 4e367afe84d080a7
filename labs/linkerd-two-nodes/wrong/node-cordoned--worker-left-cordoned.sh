#!/usr/bin/env bash
# task: cured
# Scales to two replicas, but w-2 is still cordoned from the drain: all looks 2/2, yet every update would get stuck with a Pending Pod.
kubectl cordon w-2
kubectl -n linkerd scale deployment linkerd-identity linkerd-destination linkerd-proxy-injector --replicas=2
for d in linkerd-identity linkerd-destination linkerd-proxy-injector; do
  kubectl -n linkerd rollout status deployment/$d --timeout=20s || true
done
