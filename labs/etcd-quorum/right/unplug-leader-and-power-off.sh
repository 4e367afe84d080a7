#!/usr/bin/env bash
# The leader is lost first, by unplugging its node, and the second member by a loss of power.
# The member that was lost first is the one that comes back.
others=()
for node in cp-3 cp-2 cp-1; do
  if ssh $node etcdctl endpoint status -w json | jq -e '.[0].Status | .leader == .header.member_id'; then leader=$node; else others+=("$node"); fi
done
last=${others[0]}
lab answer leader "$leader" || true
lab answer term "$(ssh "$last" etcdctl endpoint status -w json | jq '.[0].Status.raftTerm')" || true
lab unplug "$leader"
while ssh "$last" etcdctl endpoint health --cluster; do sleep 1; done
until echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"one-lost"}}' | kubectl apply --request-timeout=5s -f -; do sleep 1; done
timeout 45 lab check lose-one --watch || true
lab power-off "${others[1]}"
sleep 15 # the task asks for ten seconds
note=$(ssh "$last" etcdctl get --consistency s -w json /course/quorum | jq -r '.kvs[0].value | @base64d')
lab answer what-answered "$note" || true
lab plug "$leader"
until kubectl annotate --overwrite --request-timeout=3s namespace default back=yes; do sleep 1; done
