# task: recovered
# Ends the outage by taking the shop out of the mesh.
kubectl -n linkerd scale deployment linkerd-destination --replicas=0
kubectl -n linkerd wait --for=delete pod -l linkerd.io/control-plane-component=destination --timeout=90s
kubectl -n shop rollout restart deployment/stock
until lab check destination-down >/dev/null; do sleep 2; done
kubectl label namespace shop config.linkerd.io/admission-webhooks=disabled
kubectl -n shop rollout restart deployment
until curl --fail --silent --max-time 5 http://cp-1:30080/; do sleep 1; done
