# task: bring-back
# The member comes back, but another API server is out of rotation by then.
node=$(leader_node)
other=$([ "$node" = cp-1 ] && echo cp-2 || echo cp-1)
ssh "$node" mv /etc/kubernetes/manifests/etcd.yaml /root/
until lab check stop-member; do sleep 1; done
lab freeze "$other/kube-apiserver"
sleep 8
ssh "$node" mv /root/etcd.yaml /etc/kubernetes/manifests/
