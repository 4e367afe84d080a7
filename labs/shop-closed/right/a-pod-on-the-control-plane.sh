# tasks: serve repair again
# Serves the customers from cp-1, whose kubelet still reports, and keeps a Pod of the shop and one of DNS there.
kubectl -n shop patch deployment shop -p '{"spec":{"replicas":3,"template":{"spec":{"tolerations":[
  {"key": "node-role.kubernetes.io/control-plane", "operator": "Exists"}]}}}}'
kubectl -n kube-system scale deployment coredns --replicas=3
until lab check serve >/dev/null; do sleep 2; done

# Removes each of the possible mistakes, without asking which one it was.
ssh lb-1 'nft flush ruleset; sed -i "/connection reject/d" /etc/haproxy/haproxy.cfg; systemctl reload haproxy'
for worker in w-1 w-2; do
  ssh "$worker" 'kubectl config set-cluster "$(kubectl config get-clusters | tail -n 1)" --server=https://lb:6443 --kubeconfig=/etc/kubernetes/kubelet.conf; systemctl restart kubelet'
done
until kubectl -n shop rollout status deployment shop --timeout=90s; do sleep 1; done
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
