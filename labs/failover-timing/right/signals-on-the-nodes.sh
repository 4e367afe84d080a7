#!/usr/bin/env bash
# Goes in reverse order, with pkill and crictl stop on the nodes. web is scaled with a patch,
# and the two failovers are timed with the Lease's acquireTime.
field() { kubectl -n kube-system get lease "$1" -o "jsonpath={.spec.$2}"; }
successor() { until new=$(field "$1" holderIdentity) && [ -n "$new" ] && [ "$new" != "$2" ]; do sleep 1; done; }
failover() { # runs $1, which prints the time, on the leading scheduler's node; prints the seconds until the takeover
  old=$(field kube-scheduler holderIdentity)
  began=$(ssh "${old%%_*}" "$1")
  successor kube-scheduler "$old"
  jq -n "$(date -d "$(field kube-scheduler acquireTime)" +%s.%N) - $began"
  until ssh "${old%%_*}" curl -fsk -m 3 https://127.0.0.1:10259/healthz >/dev/null; do sleep 1; done
}
old=$(field kube-controller-manager holderIdentity)
ssh "${old%%_*}" pkill -9 -x kube-controller
kubectl patch deployment web --type=merge -p '{"spec":{"replicas":5}}'
successor kube-controller-manager "$old"
kubectl rollout status deployment/web --timeout=90s
# shellcheck disable=SC2016
clean=$(failover 'id=$(crictl ps -q --name kube-scheduler); date +%s.%N; crictl stop --timeout 20 $id >/dev/null')
crash=$(failover 'date +%s.%N; pkill -9 -x kube-scheduler')
lab answer saved-seconds "$(jq -n "($crash - $clean) * 10 | round / 10") s" || true
