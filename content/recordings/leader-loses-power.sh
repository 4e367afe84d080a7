# lab: failover-timing
# title: The active controller manager's node loses power
holder() { kubectl -n kube-system get lease "$1" -o jsonpath='{.spec.holderIdentity}'; }
held_elsewhere() { # LEASE NODE
  local now
  now=$(holder "$1") && [ -n "$now" ] && [ "${now%_*}" != "$2" ]
}
leader=$(holder kube-controller-manager)
node=${leader%_*}
lab power-off "$node"
until held_elsewhere kube-controller-manager "$node" && held_elsewhere kube-scheduler "$node"; do sleep 0.3; done
sleep 8
lab power-on "$node"
until kubectl --server "https://$node:6443" --request-timeout=2s get --raw /readyz; do sleep 0.5; done
