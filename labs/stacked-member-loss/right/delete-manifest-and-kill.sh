#!/usr/bin/env bash
# tasks: stop-member lease-moves bring-back
# Keeps the manifest on the workstation, deletes it on the node and ends etcd with SIGKILL; later writes it back under another name.
holder() { kubectl --request-timeout=4s -n kube-system get lease kube-controller-manager -o jsonpath='{.spec.holderIdentity}'; }
old=$(holder); node=${old%%_*}
ssh "$node" cat /etc/kubernetes/manifests/etcd.yaml > ~/etcd.yaml
ssh "$node" rm /etc/kubernetes/manifests/etcd.yaml
lab kill "$node/etcd" || true
for i in $(seq 20); do ssh "$node" pgrep -x etcd >/dev/null || break; sleep 1; done
sleep 42
# shellcheck disable=SC2034 # The variable only counts.
for i in $(seq 6); do new=$(holder) && [ "$new" != "$old" ] && break; sleep 2; done
ssh "$node" 'cat > /root/new.yaml && mv /root/new.yaml /etc/kubernetes/manifests/etcd-member.yaml' < ~/etcd.yaml
end=$((SECONDS + 45))
until kubectl --server="https://$node:6443" --request-timeout=3s get --raw /readyz || ((SECONDS > end)); do sleep 2; done
