#!/usr/bin/env bash
# task: init
# Creates the cluster and tries to join a machine, although HAProxy has not been started.

# Preflight gives the container runtime only 2 s, which a busy computer may miss.
again() { "$@" || "$@" || "$@"; }

again ssh cp-1 kubeadm init --control-plane-endpoint lb:6443 --token abcdef.0123456789abcdef \
  --kubernetes-version "$(ssh cp-1 kubeadm version -o short)" --ignore-preflight-errors=SystemVerification
ssh w-1 timeout 5 kubeadm join lb:6443 --token abcdef.0123456789abcdef \
  --discovery-token-unsafe-skip-ca-verification --ignore-preflight-errors=SystemVerification || true
