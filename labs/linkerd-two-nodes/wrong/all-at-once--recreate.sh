# task: cured
# No update is blocked, because each update first removes all Pods.
kubectl -n linkerd scale deployment linkerd-identity linkerd-destination linkerd-proxy-injector --replicas=2
kubectl -n linkerd patch deployment linkerd-identity -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'
