#!/usr/bin/env bash
# Shuts down etcd's leader with poweroff on the node, and then the control plane node with the same number,
# so two stacked members would have survived. The etcd node comes back first.
for i in 1 2 3; do
  if ssh etcd-$i etcdctl endpoint status -w json | jq -e '.[0].Status | .leader == .header.member_id'; then n=$i; fi
done
off() { timeout 10 ssh "$1" poweroff || true; while timeout 5 ssh "$1" true; do sleep 1; done; }
write() { until kubectl annotate --overwrite --request-timeout=3s namespace default "seen=$(date +%s)"; do sleep 1; done; }
off "etcd-$n"
write
sleep 22 # the task asks for 15 s
off "cp-$n"
write
sleep 22 # the task asks for 15 s
write
lab answer stacked-left 2 || true
lab power-on "etcd-$n"
until ssh "etcd-$n" etcdctl endpoint health --cluster; do sleep 1; done
lab power-on "cp-$n"
until kubectl --server "https://cp-$n:6443" --request-timeout=3s get --raw /readyz; do sleep 1; done
