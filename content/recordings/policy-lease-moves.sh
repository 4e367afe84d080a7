# lab: mesh-outages
# title: The worker of the policy controller’s leader loses power, and users notice nothing
kubectl -n linkerd scale deployments --all --replicas=2
until lab check redundant >/dev/null; do sleep 2; done
# The proxies look up the addresses of the replicas every 30 s.
sleep 30
# begin
holder=$(kubectl -n linkerd get lease policy-controller-write -o jsonpath='{.spec.holderIdentity}')
node=$(kubectl -n linkerd get pod "$holder" -o jsonpath='{.spec.nodeName}')
lab power-off "$node"
until lab check holder-lost >/dev/null; do sleep 2; done
