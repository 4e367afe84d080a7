# The front page's faults all begin with the same map: cp-1 holds both Leases, and leads etcd.
holder() { kubectl -n kube-system get lease "$1" -o jsonpath='{.spec.holderIdentity}' | cut -d_ -f1; }
others() { for node in cp-2 cp-3; do ssh $node "$1"; done; }
if [ "$(holder kube-scheduler) $(holder kube-controller-manager)" != 'cp-1 cp-1' ]; then
  others 'mv /etc/kubernetes/manifests/kube-{scheduler,controller-manager}.yaml /root/'
  until [ "$(holder kube-scheduler) $(holder kube-controller-manager)" = 'cp-1 cp-1' ]; do sleep 1; done
  others 'mv /root/kube-{scheduler,controller-manager}.yaml /etc/kubernetes/manifests/'
  others 'until curl -skf https://127.0.0.1:10257/healthz && curl -skf https://127.0.0.1:10259/healthz; do sleep 1; done'
fi
id=$(ssh cp-1 etcdctl member list | grep ' cp-1,' | cut -d, -f1)
ssh cp-1 etcdctl --endpoints https://cp-1:2379,https://cp-2:2379,https://cp-3:2379 move-leader "$id"
