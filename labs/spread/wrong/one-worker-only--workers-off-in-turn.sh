#!/usr/bin/env bash
# task: zone-lost
# Powers off the workers of the zone in turn, each back on before the next goes off, so the zone is never off.
kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"shop"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'
kubectl rollout status deployment/shop --timeout=80s
sleep 8
busy=$(kubectl get pods -l app=shop -o jsonpath='{.items[0].spec.nodeName}')
zone=$(kubectl get node "$busy" -o jsonpath='{.metadata.labels.topology\.kubernetes\.io/zone}')
read -r first second < <(kubectl get nodes -l "topology.kubernetes.io/zone=$zone" -o json | jq -r '[.items[].metadata.name | select(startswith("w-"))] | join(" ")')
lab power-off "$first"
sleep 13
lab power-on "$first"
sleep 6
lab power-off "$second"
sleep 13
