# lab: linkerd-two-nodes
# title: An update gets stuck on two nodes, and finishes after a repair
kubectl -n linkerd rollout restart deployment/linkerd-proxy-injector
until lab check blocked-update >/dev/null; do sleep 1; done
kubectl -n linkerd scale deployment linkerd-identity linkerd-destination linkerd-proxy-injector --replicas=2
until lab check cured >/dev/null; do sleep 1; done
sleep 3
