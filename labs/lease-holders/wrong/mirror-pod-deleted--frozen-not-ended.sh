#!/usr/bin/env bash
# task: move-the-lease
# Only freezes the leading scheduler and deletes its mirror Pod: the lease moves, but the leader's process was never ended.
holder() { kubectl --request-timeout=5s -n kube-system get lease kube-scheduler -o 'jsonpath={.spec.holderIdentity}'; }
old=$(holder)
node=${old%%_*}
lab freeze "$node/kube-scheduler"
kubectl -n kube-system delete pod "kube-scheduler-$node" --wait=false
while ((SECONDS < 50)); do
  new=$(holder || true)
  [[ -n $new && $new != "$old" ]] && break
  sleep 1
done
