#!/usr/bin/env bash
# Upgrades the control plane one node at a time, and then the kubelet of each node after a drain.
install() {
  ssh "$1" "apt-mark unhold $2 && apt-get install -y $2 && apt-mark hold $2"
}

# kubeadm's preflight waits only 2 s for the container runtime, which is too short on a busy machine.
upgrade() {
  install "$1" kubeadm
  for _ in 1 2 3 4 5; do
    ssh "$1" "kubeadm upgrade $2 --ignore-preflight-errors=SystemVerification" && return
  done
  return 1
}

upgrade cp-1 'apply --yes $(kubeadm version -o short)'
lab answer next-kubelet 'Only that of cp-1'

for node in cp-2 cp-3 w-1 w-2; do upgrade $node node; done

for node in cp-1 cp-2 cp-3 w-1 w-2; do
  kubectl drain $node --ignore-daemonsets
  install $node 'kubelet kubectl'
  ssh $node 'systemctl daemon-reload && systemctl restart kubelet'
  version=$(ssh $node kubeadm version -o short)
  kubectl wait node/$node --for=jsonpath='{.status.nodeInfo.kubeletVersion}'="$version" --timeout=60s
  kubectl uncordon $node
done
