#!/usr/bin/env bash
# tasks: budget
# A second application in the namespace has a budget of its own.
kubectl create deployment other --image=halab.dev/web:1 --replicas=3
kubectl rollout status deployment/other --timeout=60s
kubectl create pdb other --selector=app=other --max-unavailable=1
kubectl patch pdb web --type=merge -p '{"spec":{"minAvailable":2}}'
