#!/usr/bin/env bash
# Starts on cp-3, and finishes each node before the next: drain first, then kubeadm, then its kubelet. Workers come last.
retry() { for _ in $(seq "$1"); do "${@:2}" && return; sleep 2; done; return 1; }
v=1.37.3 skip=--ignore-preflight-errors=SystemVerification
lab answer next-kubelet 'Only that of cp-1' || true
for node in cp-3 cp-1 cp-2 w-2 w-1; do
  retry 5 kubectl drain $node --ignore-daemonsets --delete-emptydir-data --timeout=90s
  ssh $node "apt-mark unhold kubeadm kubelet kubectl && apt-get update && apt-get install -y kubeadm='$v-*'"
  if [ $node = cp-3 ]; then step="apply v$v -y"; else step=node; fi
  retry 3 ssh $node "kubeadm upgrade $step $skip"
  ssh $node "apt-get install -y kubectl='$v-*' kubelet='$v-*' && apt-mark hold kubeadm kubelet kubectl"
  ssh $node 'systemctl daemon-reload && systemctl stop kubelet && systemctl start kubelet'
  retry 5 kubectl wait node/$node --for=jsonpath='{.status.nodeInfo.kubeletVersion}'=v$v --timeout=30s
  retry 5 kubectl wait node/$node --for=condition=Ready --timeout=30s
  if [[ $node = cp-* ]]; then
    until ssh $node etcdctl endpoint health --cluster && [ "$(curl -sk -m 3 https://$node:6443/readyz)" = ok ]; do sleep 1; done
  fi
  retry 10 kubectl uncordon $node
done
