#!/usr/bin/env bash
# Removes the weaknesses, starts a game, and repairs what the faults leave broken. The game lasts GAME_MINUTES, or 3.

# The application gets a Pod on each worker, and each worker answers from its own Pod.
kubectl patch deployment web --patch-file /dev/stdin <<'PATCH'
spec:
  replicas: 2
  template:
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: { matchLabels: { app: web } }
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: web
          readinessProbe: { httpGet: { path: /readyz, port: 8080 }, periodSeconds: 1 }
PATCH
kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'
kubectl rollout status deployment/web --timeout=120s

# Both balancers forward to all API servers and to the site, and lb-2 becomes the standby.
servers='    server cp-1 172.30.0.11:6443\n    server cp-2 172.30.0.12:6443\n    server cp-3 172.30.0.13:6443'
config=$(ssh lb-1 cat /etc/haproxy/haproxy.cfg | sed "s/^ *server cp-.*/$servers/")
for node in lb-1 lb-2; do
  ssh $node 'cat >/etc/haproxy/haproxy.cfg && systemctl reload haproxy' <<<"$config"
done
ssh lb-2 systemctl enable --now keepalived

until [ "$(for _ in {1..6}; do curl -sfm 2 http://lb/; done | grep -o 'node w-.' | sort -u | wc -l)" = 2 ]; do sleep 0.5; done

replace_member() {
  local broken=$1 healthy=cp-1 url=https://172.30.0.1${1#cp-}:2380
  [ $broken != cp-1 ] || healthy=cp-2
  member_id() { ssh $healthy etcdctl member list | grep "$url" | cut -d, -f1; }

  ssh $broken 'mv /etc/kubernetes/manifests/etcd.yaml /root/'
  until ssh $healthy etcdctl member remove "$(member_id)" || [ -z "$(member_id)" ]; do sleep 0.5; done
  until [ -n "$(member_id)" ] || ssh $healthy etcdctl member add $broken --learner --peer-urls=$url; do sleep 0.5; done
  ssh $broken "while pgrep -x etcd >/dev/null; do sleep 0.2; done
    rm -rf /var/lib/etcd/member
    sed -i '/--initial-cluster-state/d; /--initial-cluster=/a\    - --initial-cluster-state=existing' /root/etcd.yaml
    mv /root/etcd.yaml /etc/kubernetes/manifests/"
  local id
  id=$(member_id)
  until ssh $healthy etcdctl member promote $id; do sleep 1; done
}

until lab start "${GAME_MINUTES:-3}"; do sleep 1; done
began=$(lab evidence --kind note --json | jq -s 'map(select(.topic == "game")) | last.n')

# Be on call: the lab writes a note when something needs a repair, and one when the game is over.
notes=$(mktemp -d)/notes
mkfifo "$notes"
lab evidence --follow --kind note --json >"$notes" &
follower=$!
trap 'kill $follower' EXIT
while read -r -u 3 note; do
  read -r n topic kind node < <(jq -r '[.n, .topic, .values.kind, .values.node] | join(" ")' <<<"$note")
  [ $n -gt $began ] || continue
  case $topic/$kind in
    repair/disk-lost) replace_member $node ;;
    repair/*) lab power-on $node ;;
    end/*) break ;;
  esac
done 3<"$notes"
