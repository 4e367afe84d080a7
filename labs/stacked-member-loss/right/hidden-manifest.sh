#!/usr/bin/env bash
# Stops etcd by giving its manifest a name that begins with a dot, which a kubelet ignores, and names the last failing etcd check.
holder() { kubectl --request-timeout=4s -n kube-system get lease kube-controller-manager -o jsonpath='{.spec.holderIdentity}'; }
old=$(holder); node=${old%%_*}
ssh "$node" 'cd /etc/kubernetes/manifests && mv etcd.yaml .etcd.yaml'
end=$((SECONDS + 60))
while ssh "$node" pgrep -x etcd >/dev/null; do ((SECONDS < end)) || { echo 'etcd still runs' >&2; exit 1; }; sleep 1; done
stopped=$SECONDS
until check=$(curl -sk -m 10 "https://$node:6443/readyz?verbose" | grep -oP '^\[-\]\Ketcd\S*' | tail -n 1); do sleep 1; done
lab answer what-fails "$check" || true

until new=$(holder) && [[ -n $new && $new != "$node"_* ]] && ((SECONDS - stopped > 33)); do sleep 1; done
gap=$(lab evidence --json | jq -s --arg n "$node" --arg new "$new" '
  (map(select(.kind == "lease" and (tostring | contains($new))))[0].ms
   - map(select(.kind == "process" and .node == $n and .component == "etcd" and .event == "exit"))[-1].ms) / 1000 | round')
lab answer until-moved "${gap}s" || true

ssh "$node" 'cd /etc/kubernetes/manifests && mv .etcd.yaml etcd.yaml'
until [ "$(curl -sk -m 3 "https://$node:6443/readyz")" = ok ]; do sleep 1; done
