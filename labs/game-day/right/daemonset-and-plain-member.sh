#!/usr/bin/env bash
# web becomes a DaemonSet, and a member that has lost its data is added again as a voter, without the learner step.
# Plays the shortest game, of 3 minutes, which earns only a part of the points.
servers='    server api1 172.30.0.11:6443\n    server api2 172.30.0.12:6443\n    server api3 172.30.0.13:6443'
ssh lb-1 cat /etc/haproxy/haproxy.cfg | sed "s|^ *server cp-.*|$servers|" >~/haproxy.cfg
for n in lb-2 lb-1; do scp ~/haproxy.cfg $n:/etc/haproxy/haproxy.cfg; ssh $n systemctl reload haproxy; done
ssh lb-2 'systemctl enable keepalived && systemctl start keepalived'
until kubectl get deployment web -o json >~/web.json; do sleep 1; done
jq '{apiVersion, kind: "DaemonSet", metadata: {name: "web"}, spec: (.spec | {selector, template})}
  | .spec.template.spec.containers[0].readinessProbe = {httpGet: {path: "/readyz", port: 8080}, periodSeconds: 2}' ~/web.json >~/daemonset.json
until kubectl apply -f ~/daemonset.json && kubectl rollout status daemonset/web --timeout=30s; do sleep 1; done
until kubectl delete deployment web --cascade=foreground --ignore-not-found; do sleep 1; done
until kubectl patch service web --type=merge -p '{"spec":{"externalTrafficPolicy":"Local"}}'; do sleep 1; done
replace() { # the node whose member has lost its data, and a healthy node
  manifest=/etc/kubernetes/manifests/etcd.yaml url=https://172.30.0.1${1#cp-}:2380
  ssh "$1" "mv $manifest /root/etcd.yaml; while pgrep -x etcd; do sleep 1; done; rm -rf /var/lib/etcd/member"
  until id=$(ssh "$2" etcdctl member list | grep -F "$url" | cut -d, -f1) && ssh "$2" etcdctl member remove "$id"; do sleep 1; done
  until ssh "$2" etcdctl member add "$1" --peer-urls="$url"; do sleep 1; done
  ssh "$1" "sed -i -e /--initial-cluster-state/d -e '/--initial-cluster=/{p;s/--initial.*/--initial-cluster-state=existing/}' /root/etcd.yaml && mv /root/etcd.yaml $manifest"
  until ssh "$1" etcdctl endpoint health; do sleep 1; done
}
until lab start 3; do sleep 2; done
end=$((SECONDS + 200))
while ((SECONDS < end)); do
  for n in lb-1 lb-2 w-1 w-2 cp-1 cp-2 cp-3; do
    if ! timeout 3 ssh $n true; then lab power-on $n || true; continue; fi
    [[ $n == cp-* ]] || continue
    # shellcheck disable=SC2016
    log=$(timeout 5 ssh $n 'crictl logs --tail 30 $(crictl ps -aq --name etcd | head -n 1)' 2>&1 || true)
    if [[ $log == *'already been bootstrapped'* || $log == *'panic: '* ]]; then replace $n cp-$((${n#cp-} % 3 + 1)); fi
  done
  sleep 1
done
