# lab: mesh-outages
# title: destination is down, and the shop fails with the next rollout
kubectl -n linkerd scale deployment linkerd-destination --replicas=0
kubectl -n linkerd wait --for=delete pod -l linkerd.io/control-plane-component=destination --timeout=90s
sleep 15
kubectl -n shop rollout restart deployment/stock
until lab check destination-down >/dev/null; do sleep 2; done
kubectl -n linkerd scale deployment linkerd-destination --replicas=1
until lab check recovered >/dev/null; do sleep 2; done
