#!/usr/bin/env bash
# Renews each certificate by name, from cp-3 to cp-1, and restarts only the two programs that need it, by moving manifests.
# The workstation gets a user of its own from `kubeadm kubeconfig user`, not a copy of admin.conf.
# tasks: renewed kubeconfig in-use writes-went-on
kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | ssh cp-3 'cat >/root/cluster.yaml'
ssh cp-3 kubeadm kubeconfig user --config /root/cluster.yaml --client-name learner --org operators --validity-period 240h >~/new.conf
kubectl create clusterrolebinding operators --clusterrole=cluster-admin --group=operators
until kubectl --kubeconfig ~/new.conf get nodes; do sleep 1; done
cat ~/new.conf >~/.kube/config
m=/etc/kubernetes/manifests
for node in cp-3 cp-2 cp-1; do
  for name in apiserver apiserver-etcd-client apiserver-kubelet-client front-proxy-client etcd-server etcd-peer \
    etcd-healthcheck-client controller-manager.conf scheduler.conf admin.conf; do
    ssh $node kubeadm certs renew $name
  done
  ssh $node 'test ! -e /etc/kubernetes/super-admin.conf || kubeadm certs renew super-admin.conf'
  ssh $node mv $m/kube-scheduler.yaml $m/kube-controller-manager.yaml /root/
  while ssh $node 'pgrep -x kube-scheduler || pgrep -x kube-controller' >/dev/null; do sleep 1; done
  ssh $node mv /root/kube-scheduler.yaml /root/kube-controller-manager.yaml $m/
  until ssh $node 'curl -fsk -m 3 https://127.0.0.1:10259/healthz && curl -fsk -m 3 https://127.0.0.1:10257/healthz'; do sleep 1; done
done
