#!/usr/bin/env bash
# Cuts the leader off from all other cluster machines with nft on the node (only ssh from the workstation stays).
# Freezes and thaws the scheduler with kill -STOP and -CONT, and times its exit on the node.
holder() { kubectl --request-timeout=4s -n kube-system get lease "$1" -o jsonpath='{.spec.holderIdentity}'; }
old=$(holder kube-controller-manager); node=${old%%_*}
since=$(lab evidence --json | jq -s 'map(.ms) | max')
others=$(lab nodes --json | jq -r --arg n "$node" '[(.[] | select(.name != $n and .name != "workstation").address), "172.30.0.10"] | unique | join(", ")')
cat >~/cut.nft <<END
table ip cut {
  chain incoming {
    type filter hook input priority 0; policy accept;
    ip saddr { $others } drop
  }
  chain outgoing {
    type filter hook output priority 0; policy accept;
    ip daddr { $others } drop
  }
}
END
scp ~/cut.nft "$node":/root/
ssh "$node" nft -f /root/cut.nft
until new=$(holder kube-controller-manager) && [[ -n $new && $new != "$node"_* ]]; do sleep 1; done
until gap=$(lab evidence --json | jq -se --arg n "$node" --arg new "$new" --argjson since "$since" 'map(select(.ms > $since))
  | (map(select(.kind == "process" and .node == $n and .component == "kube-controller-manager" and .event == "exit"))[0].ms // empty) as $exit
  | (map(select(.kind == "lease" and (tostring | contains($new))))[0].ms // empty) as $taken | ($taken - $exit) / 1000'); do sleep 1; done
lab answer stopped-before "$gap s" || true

until new=$(holder kube-scheduler) && [[ -n $new && $new != "$node"_* ]]; do sleep 1; done
ssh "$node" nft delete table ip cut
until [ "$(curl -sk -m 3 "https://$node:6443/readyz")" = ok ]; do sleep 1; done
for port in 10257 10259; do until ssh "$node" curl -fsk -m 3 https://127.0.0.1:$port/healthz; do sleep 1; done; done

until old=$(holder kube-scheduler) && [ -n "$old" ]; do sleep 1; done
node=${old%%_*}
pid=$(ssh "$node" pgrep -xo kube-scheduler)
ssh "$node" "kill -STOP $pid"
until new=$(holder kube-scheduler) && [[ -n $new && $new != "$old" ]]; do sleep 1; done
times=$(ssh "$node" "kill -CONT $pid; date +%s.%N; while kill -0 $pid 2>/dev/null; do sleep 0.1; done; date +%s.%N")
lab answer two-leaders "$(jq -s '(.[1] - .[0]) * 10 | round / 10' <<<"$times")" || true
