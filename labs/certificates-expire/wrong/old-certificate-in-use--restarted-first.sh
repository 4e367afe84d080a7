# task: in-use
# Restarts the components before the renewal, so they read the old kubeconfigs again.
for node in cp-1 cp-2 cp-3; do
  ssh $node "crictl ps -q --name 'kube-scheduler|kube-controller-manager' | xargs crictl stop --timeout 5"
done
for node in cp-1 cp-2 cp-3; do
  for port in 10257 10259; do
    until ssh $node curl -skf https://127.0.0.1:$port/healthz; do sleep 1; done
  done
done
for node in cp-1 cp-2 cp-3; do ssh $node kubeadm certs renew all; done
scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config
