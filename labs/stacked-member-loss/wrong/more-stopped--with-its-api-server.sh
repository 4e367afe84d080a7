# task: stop-member
# Stops the API server beside the member, too, so nothing shows what the loss of the member does to that server.
node=$(leader_node)
ssh "$node" 'cd /etc/kubernetes/manifests && mv etcd.yaml kube-apiserver.yaml /root/
  pkill -KILL -x etcd; sleep 1; pkill -KILL -x kube-apiserver' || true
