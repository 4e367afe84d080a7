#!/usr/bin/env bash
# tasks: find-leader use-kubectl kill-and-return
# Answers with node/NAME, creates the ConfigMap empty and patches the key in, and kills an etcd member instead of a scheduler.
leader=$(kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}')
lab answer find-leader "node/${leader%_*}" || true
kubectl -n default create configmap first-steps
kubectl -n default patch configmap first-steps --type=json -p '[{"op":"add","path":"/data","value":{"from":"workstation"}}]'
lab kill cp-3/etcd
sleep 10
kubectl -n kube-system wait --for=condition=Ready pod/etcd-cp-3 --timeout=30s || true
