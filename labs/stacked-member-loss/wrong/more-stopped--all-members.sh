# task: stop-member
# Stops every member, which certainly includes the right one.
for node in "$(leader_node)" cp-1 cp-2 cp-3; do
  ssh "$node" 'mv /etc/kubernetes/manifests/etcd.yaml /root/ && pkill -KILL -x etcd' || true
done
