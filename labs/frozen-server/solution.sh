#!/usr/bin/env bash
# Freezes a server with open watches, and measures how long kubectl waits. Then makes the balancer end the sessions on
# servers that are down, and freezes the server again.

# Opens watches until HAProxy reports two sessions to cp-2. One could be a passing request. The count is only read once
# a watch runs, because just after a reload the old process may still answer.
open_sessions_to_cp_2() {
  local out sessions=0
  while ((sessions < 2)); do
    out=$(mktemp)
    kubectl get nodes -w >"$out" 2>&1 &
    until [ -s "$out" ]; do sleep 0.2; done
    sessions=$(ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock" | awk -F, '$2 == "cp-2" {print $5}') || sessions=0
  done
}
back_in_rotation() {
  until kubectl --server https://cp-2:6443 --request-timeout=2s get --raw /readyz >/dev/null; do sleep 0.5; done
  until ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock" | grep -q '^kube-apiservers,cp-2,.*,UP,'; do sleep 0.5; done
}

open_sessions_to_cp_2
began=$(date +%s)
kubectl --server https://cp-2:6443 get nodes -w >/tmp/watch 2>&1 &
silent=$!
until grep -q Ready /tmp/watch; do sleep 0.2; done
lab freeze cp-2/kube-apiserver
wait "$silent" || true
lab answer silence "$(($(date +%s) - began))"
until lab check sessions-hang >/dev/null; do sleep 0.5; done
lab thaw cp-2/kube-apiserver
back_in_rotation

ssh lb-1 "sed -i '/default-server/s/\$/ on-marked-down shutdown-sessions/' /etc/haproxy/haproxy.cfg"
ssh lb-1 systemctl reload haproxy
back_in_rotation
open_sessions_to_cp_2
lab freeze cp-2/kube-apiserver
until lab check sessions-cut >/dev/null; do sleep 0.5; done
lab thaw cp-2/kube-apiserver
