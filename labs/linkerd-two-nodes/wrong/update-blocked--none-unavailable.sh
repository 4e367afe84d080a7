# task: cured
# No Pod is Pending now, but the next update would wait for a third node.
kubectl -n linkerd scale deployment linkerd-identity linkerd-destination linkerd-proxy-injector --replicas=2
kubectl -n linkerd patch deployment linkerd-identity -p '{"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": 0}}}}'
