#!/usr/bin/env bash
# task: worker
# Joins the worker, and then lets its kubelet talk to one API server.
start_balancer cp-1 cp-2 cp-3
init_first_node --control-plane-endpoint lb:6443
again ssh w-1 "$(ssh cp-1 kubeadm token create --print-join-command) --ignore-preflight-errors=SystemVerification"
ssh w-1 'sed -i s,https://lb:6443,https://172.30.0.11:6443, /etc/kubernetes/kubelet.conf && systemctl restart kubelet'
sleep 3
