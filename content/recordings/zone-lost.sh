# lab: spread
# title: A zone is lost, and half of the shop's Pods keep running
kubectl patch deployment shop --patch-file /dev/stdin <<'PATCH'
spec:
  template:
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: shop } }
          matchLabelKeys: [pod-template-hash]
PATCH
kubectl rollout status deployment/shop --timeout=120s
until lab check even >/dev/null; do sleep 0.5; done

# begin
busy=$(kubectl get pods -l app=shop -o jsonpath='{.items[0].spec.nodeName}')
zone=$(kubectl get node "$busy" -o jsonpath='{.metadata.labels.topology\.kubernetes\.io/zone}')
sleep 2
for worker in $(kubectl get nodes -l topology.kubernetes.io/zone="$zone" -o jsonpath='{.items[*].metadata.name}'); do
  lab power-off "$worker"
done
until lab check zone-lost >/dev/null; do sleep 1; done
until [ "$(kubectl get nodes --no-headers | grep -c ' NotReady')" = 2 ]; do sleep 1; done
sleep 3
