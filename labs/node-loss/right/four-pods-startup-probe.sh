#!/usr/bin/env bash
# Four Pods with a hard spread constraint, a startup probe and one toleration for every NoExecute taint.
# A single loss, by poweroff on the worker itself, serves all three tasks.
kubectl get service web -o json | jq '.spec.externalTrafficPolicy = "Local"' | kubectl replace -f -
kubectl patch deployment web -p '
spec:
  replicas: 4
  template:
    spec:
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: { matchExpressions: [{ key: app, operator: In, values: [web] }] }
          matchLabelKeys: [pod-template-hash]
      tolerations: [{ operator: Exists, effect: NoExecute, tolerationSeconds: 5 }]
      containers:
        - name: web
          startupProbe: { httpGet: { path: /readyz, port: 8080 }, periodSeconds: 1, failureThreshold: 60 }'
kubectl rollout status deployment/web --timeout=180s
until kubectl get pods -l app=web -o json | jq -e '.items | length == 4' >/dev/null; do sleep 1; done
until lab load http://lb/ --for 6; do sleep 1; done

worker=$(kubectl get pods -l app=web -o json | jq -r '[.items[].spec.nodeName] | group_by(.) | max_by(length)[0]')
timeout 20 ssh "$worker" poweroff || true
lab load http://lb/ --rate 2 --for 63 || true
seconds=$(lab evidence --json | jq -s 'map(select(.kind == "fault" and .phase == "begin"))[-1].ms as $off
  | (map(select(.kind == "node" and .ready != "True" and .ms > $off))[0].ms - $off) / 1000 | round')
lab answer noticed "$seconds s" || true
