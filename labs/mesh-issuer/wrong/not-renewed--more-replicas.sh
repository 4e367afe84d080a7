# task: renewed
# Starts another Pod of identity, which reads the same Secret.
kubectl -n linkerd scale deployment linkerd-identity --replicas=2
kubectl -n linkerd rollout status deployment/linkerd-identity --timeout=180s
