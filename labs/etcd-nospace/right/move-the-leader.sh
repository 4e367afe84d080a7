#!/usr/bin/env bash
# Compacts with --physical on cp-3. After the two followers, the leadership moves to one of them,
# so that no member is defragmented while it leads.
# tasks: compact defragment leader-last writable
status() { ssh "$1" etcdctl endpoint status -w json | jq -e ".[0].Status | $2"; }
shrink() {
  before=$(status "$1" .dbSize)
  ssh "$1" etcdctl defrag --command-timeout=60s
  until status "$1" ".dbSize < $before"; do sleep 1; done
  ssh "$1" etcdctl endpoint status --cluster -w table
}
ssh cp-3 etcdctl compaction --physical --command-timeout=60s "$(status cp-3 .header.revision)"
followers=()
for node in cp-3 cp-2 cp-1; do
  if status $node '.leader == .header.member_id'; then leader=$node; else followers+=("$node"); fi
done
for node in "${followers[@]}"; do shrink "$node"; done
id=$(ssh "${followers[0]}" etcdctl endpoint status | awk -F', ' '{print $2}')
ssh "$leader" etcdctl move-leader "$id"
until status "$leader" '.leader != .header.member_id'; do sleep 1; done
shrink "$leader"
ssh cp-2 etcdctl alarm disarm
until kubectl annotate --overwrite namespace default repaired=yes; do sleep 1; done
