# lab: node-loss
# title: A worker dies, and the application keeps answering
kubectl patch deployment web --patch-file /dev/stdin <<'PATCH'
spec:
  replicas: 3
  template:
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: web } }
          matchLabelKeys: [pod-template-hash]
      tolerations:
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10 }
        - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 10 }
      containers:
        - name: web
          readinessProbe: { httpGet: { path: /readyz, port: 8080 }, periodSeconds: 1 }
PATCH
kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'
kubectl rollout status deployment/web --timeout=120s
# Pods of the old template are gone, and the balancer has every worker that runs one.
until [ "$(kubectl get pods -l app=web --no-headers | wc -l)" = "$(kubectl get deployment web -o jsonpath='{.spec.replicas}')" ]; do sleep 0.5; done
until lab load http://lb/ --for 2 >/dev/null; do :; done

# begin
worker=$(kubectl get pods -l app=web -o jsonpath='{.items[0].spec.nodeName}')
lab power-off "$worker"
others() { kubectl get pods -l app=web -o json | jq "[.items[] | select(.spec.nodeName != \"$worker\") | select(any(.status.conditions[]?; .type == \"Ready\" and .status == \"True\"))] | length"; }
until [ "$(others)" = 3 ]; do sleep 0.5; done
sleep 5
lab power-on "$worker"
until kubectl wait --for=condition=Ready "node/$worker" --timeout=5s; do :; done
sleep 3
