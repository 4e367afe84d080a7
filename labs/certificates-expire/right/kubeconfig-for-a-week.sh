#!/usr/bin/env bash
# tasks: kubeconfig
# Signs a certificate for the workstation that is valid for a week.
ssh cp-1 kubeadm kubeconfig user --client-name me --org kubeadm:cluster-admins --validity-period 168h >new.conf
mv new.conf ~/.kube/config
