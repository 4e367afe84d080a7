#!/usr/bin/env bash
# tasks: lose-both stacked-left all-back
# Powers off the control plane node first, then etcd's leader with the same number, so that two stacked members would have survived.
i=3
for n in 1 2 3; do
  if ssh etcd-$n etcdctl endpoint status -w json | jq -e '.[0].Status | .leader == .header.member_id' >/dev/null; then i=$n; break; fi
done
lab power-off cp-$i
sleep 4
lab power-off etcd-$i
end=$((SECONDS + 38))
while ((SECONDS < end)); do
  kubectl --request-timeout=3s create configmap "written-$SECONDS" || true
  sleep 3
done
lab answer stacked-left 2 || true
lab power-on etcd-$i
lab power-on cp-$i
while ((SECONDS < 78)); do
  kubectl --request-timeout=3s --server https://cp-$i:6443 get --raw /readyz && break
  sleep 2
done
