#!/usr/bin/env bash
# Renews and restarts one control plane node after another, and replaces the workstation's kubeconfig.
lab answer how-many "$(ssh cp-2 kubeadm certs check-expiration | grep -cE 'UTC +[0-9]+h ')"

components='etcd|kube-apiserver|kube-controller-manager|kube-scheduler'
for node in cp-1 cp-2 cp-3; do
  ssh $node kubeadm certs renew all
  ssh $node "crictl ps -q --name '$components' | xargs crictl stop --timeout 5"
  until curl -fks --max-time 3 https://$node:6443/readyz; do sleep 2; done
done

scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config
until lab check in-use >/dev/null; do sleep 2; done
