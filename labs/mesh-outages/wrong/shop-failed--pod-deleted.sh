# task: identity-down
# Deletes the only Pod of stock, although its successor cannot start.
kubectl -n linkerd scale deployment linkerd-identity --replicas=0
kubectl -n linkerd wait --for=delete pod -l linkerd.io/control-plane-component=identity --timeout=90s
kubectl -n shop delete pod -l app=stock
