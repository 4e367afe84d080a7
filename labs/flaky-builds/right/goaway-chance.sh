#!/usr/bin/env bash
# Leaves the balancer as it is. The API servers ask a client to connect again after one of 50 requests.
for node in cp-1 cp-2 cp-3; do
  levels=$(kubectl --server "https://$node:6443" get --raw /debug/api_priority_and_fairness/dump_priority_levels)
  echo "$(awk -F, '$1 == "ci" { print $6 }' <<<"$levels") $node"
done | sort -nr | tee executing
lab answer where "kube-apiserver-$(awk 'NR == 1 { print $2 }' executing)"

for node in cp-1 cp-2 cp-3; do
  ssh "$node" "sed -i '/- kube-apiserver$/ { p; s/kube-apiserver/--goaway-chance=0.02/ }' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until ssh "$node" "pgrep -f 'goaway-chanc[e]'" && curl -skf "https://$node:6443/readyz"; do sleep 2; done
done
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
