#!/usr/bin/env bash
# The Pod that waits for identity is a second replica of web, and identity comes back with two replicas.
# tasks: identity-down
kubectl -n linkerd scale deployment linkerd-identity --replicas=0
kubectl -n linkerd wait --for=delete pod -l linkerd.io/control-plane-component=identity --timeout=90s
kubectl -n shop scale deployment web --replicas=2
until [[ $(lab check identity-down --json) == *still-waits* ]]; do sleep 2; done
kubectl -n linkerd scale deployment linkerd-identity --replicas=2
kubectl -n shop rollout status deployment/web --timeout=180s
