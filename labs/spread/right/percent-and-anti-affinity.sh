#!/usr/bin/env bash
# Allows 25 % of web to be missing before the image changes. Spreads shop with anti-affinity (preferred for zones,
# required for nodes) instead of a spread constraint, and loses zone-b.
settled() {
  kubectl rollout status deployment/"$1" --timeout=150s
  until kubectl get pods -l app="$1" -o json | jq -e '.items | length == 4' >/dev/null; do sleep 1; done
}
kubectl patch deployment web --type=json -p '[{"op": "replace", "path": "/spec/strategy/rollingUpdate/maxUnavailable", "value": "25%"}]'
kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","image":"halab.dev/web:2"}]}}}}'
settled web

kubectl patch deployment shop -p '
spec:
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } }
  template:
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: shop } } }
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm: { topologyKey: topology.kubernetes.io/zone, labelSelector: { matchLabels: { app: shop } } }'
settled shop

workers=$(kubectl get nodes -l 'topology.kubernetes.io/zone=zone-b,!node-role.kubernetes.io/control-plane' -o jsonpath='{.items[*].metadata.name}')
for w in $workers; do lab power-off "$w"; done
sleep 12 # the task: ten seconds off
for _ in $(seq 20); do lab check zone-lost && break; sleep 2; done # the lesson: power on when it has passed
for w in $workers; do lab power-on "$w"; done
