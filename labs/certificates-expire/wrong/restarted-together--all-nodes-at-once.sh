# task: writes-went-on
# Runs the right commands on all nodes at the same time, as a playbook does by default.
for node in cp-1 cp-2 cp-3; do ssh $node kubeadm certs renew all & done
wait
for node in cp-1 cp-2 cp-3; do ssh $node 'mv /etc/kubernetes/manifests/*.yaml /root/' & done
wait
for node in cp-1 cp-2; do
  while ssh $node pgrep -x etcd; do sleep 1; done
done
for node in cp-1 cp-2 cp-3; do ssh $node 'mv /root/*.yaml /etc/kubernetes/manifests/' & done
wait
