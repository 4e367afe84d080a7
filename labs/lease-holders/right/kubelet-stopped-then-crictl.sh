#!/usr/bin/env bash
# tasks: move-the-lease transitions
# Stops the leader's kubelet so that nothing restarts, ends the scheduler with crictl, and starts the kubelet when the lease has moved.
lease() { kubectl --request-timeout=5s -n kube-system get lease kube-scheduler -o "jsonpath={.spec.$1}"; }
old=$(lease holderIdentity)
node=${old%%_*}
ssh "$node" 'systemctl stop kubelet && crictl stop --timeout 10 $(crictl ps -q --name kube-scheduler)'
while ((SECONDS < 60)); do
  new=$(lease holderIdentity || true)
  [[ -n $new && $new != "$old" ]] && break
  sleep 1
done
ssh "$node" systemctl start kubelet
sleep 5
lab answer transitions "$(lease leaseTransitions)" || true
