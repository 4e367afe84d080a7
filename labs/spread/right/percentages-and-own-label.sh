#!/usr/bin/env bash
# tasks: rolled-out even
# Updates web with percentages and a large surge, and spreads shop by an expression on a new label, without matchLabelKeys.
kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":"100%","maxUnavailable":"25%"}},"template":{"spec":{"containers":[{"name":"web","image":"halab.dev/web:2"}]}}}}'
kubectl patch deployment shop -p '{"spec":{"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":0,"maxUnavailable":1}},"template":{"metadata":{"labels":{"spread":"shop-zones"}},"spec":{"topologySpreadConstraints":[{"maxSkew":1,"minDomains":2,"nodeTaintsPolicy":"Honor","topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchExpressions":[{"key":"spread","operator":"In","values":["shop-zones"]}]}}]}}}}'
kubectl rollout status deployment/web --timeout=90s
kubectl rollout status deployment/shop --timeout=60s
