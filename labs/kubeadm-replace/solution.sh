#!/usr/bin/env bash
# Removes what is left of cp-3, joins it again with new credentials, and tests the result.
ssh cp-3 kubeadm reset --force
id=$(ssh cp-1 etcdctl member list | grep ' cp-3,' | cut -d, -f1)
until ssh cp-1 etcdctl member remove "$id"; do sleep 1; done
kubectl delete node cp-3

join=$(ssh cp-1 kubeadm token create --print-join-command)
key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs | tail -n 1)
ssh cp-3 "$join --control-plane --certificate-key $key --ignore-preflight-errors=SystemVerification"
until lab check joined >/dev/null; do sleep 2; done

lab power-off cp-1
until lab check survives >/dev/null; do sleep 2; done
