#!/usr/bin/env bash
# One freeze, with SIGSTOP on cp-3, serves the first two tasks. The option goes on each server line,
# HAProxy is restarted, and the second freeze hits the whole node cp-1.
pids=()
trap 'kill "${pids[@]}" 2>/dev/null || true' EXIT
shows() { ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock" | cut -d, -f2,5,18 | grep -E "$1"; }
open_watch() {
  out=$(mktemp)
  kubectl "$@" get namespaces --watch >"$out" 2>&1 &
  pids+=($!)
  until [ -s "$out" ]; do sleep 0.2; done
}
watches() { for _ in 1 2 3 4 5 6; do open_watch; done; until shows "^$1,[1-9][0-9]*,UP"; do open_watch; sleep 1; done; }
watches cp-3
open_watch --server https://cp-3:6443
ssh cp-3 pkill -STOP -x kube-apiserver
began=$SECONDS
wait "${pids[-1]}" || true
lab answer silence "$((SECONDS - began))s" || true
ssh cp-3 pkill -CONT -x kube-apiserver
until shows '^cp-3,[0-9]+,UP'; do sleep 1; done
ssh lb-1 "sed -i -E 's/^ *server cp-.*/& on-marked-down shutdown-sessions/' /etc/haproxy/haproxy.cfg && systemctl restart haproxy"
until kubectl get --raw /readyz --request-timeout=3s; do sleep 1; done
watches cp-1
lab freeze cp-1
until shows '^cp-1,0,DOWN'; do sleep 1; done
timeout 20 lab check sessions-cut --watch || true
lab thaw cp-1
