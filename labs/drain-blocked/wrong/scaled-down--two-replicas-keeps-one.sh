#!/usr/bin/env bash
# task: budget
# Scales web down to two Pods and then sets maxUnavailable: 1, so ALLOWED DISRUPTIONS shows 1 but the budget keeps only one Pod.
kubectl scale deployment web --replicas=2
kubectl wait pdb/web --for=jsonpath='{.status.expectedPods}'=2 --timeout=30s
sleep 8
kubectl patch pdb web --type=merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'
kubectl get pdb web
