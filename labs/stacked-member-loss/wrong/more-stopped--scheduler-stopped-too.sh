#!/usr/bin/env bash
# task: stop-member
# Moves the scheduler's manifest away first by mistake and leaves it there, so etcd is never the only thing stopped.
old=$(kubectl -n kube-system get lease kube-controller-manager -o jsonpath='{.spec.holderIdentity}'); node=${old%%_*}
ssh "$node" mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
# shellcheck disable=SC2034 # The variable only counts.
for i in $(seq 40); do ssh "$node" pgrep -x kube-scheduler >/dev/null || break; sleep 1; done
sleep 3
ssh "$node" mv /etc/kubernetes/manifests/etcd.yaml /root/
sleep 35
