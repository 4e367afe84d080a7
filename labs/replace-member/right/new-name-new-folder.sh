#!/usr/bin/env bash
# The new member gets a new name and a new data directory, and the manifest is replaced in one step, without a pause.
cd "$(mktemp -d)" || exit
dead=()
until [ ${#dead[@]} = 1 ]; do
  dead=()
  for n in cp-3 cp-2 cp-1; do if ssh $n etcdctl endpoint health; then alive=$n; else dead+=("$n"); fi; done
done
node=${dead[0]}
ctl() { ssh "$alive" etcdctl "$@"; }
read -r id url <<<"$(ctl member list | awk -F', ' -v n="$node" '$3 == n { print $1, $4 }')"
lab answer dead-member "$id" || true
until ctl member remove "$id"; do sleep 1; done
until out=$(ctl member add "$node-new" --peer-urls "$url" --learner); do sleep 1; done
cluster=$(sed -n 's/^ETCD_INITIAL_CLUSTER="\(.*\)"/\1/p' <<<"$out")

scp "$node":/etc/kubernetes/manifests/etcd.yaml old.yaml
sed -E -e '/- --initial-cluster-state=/d' -e "s#- --name=.*#- --name=$node-new#" -e 's#/var/lib/etcd#/var/lib/etcd-new#g' \
  -e "s#^( *- )--initial-cluster=.*#\1--initial-cluster=$cluster\n\1--initial-cluster-state=existing#" old.yaml >etcd.new
scp etcd.new "$node":/etc/kubernetes/
ssh "$node" 'mkdir -m 700 /var/lib/etcd-new && mv /etc/kubernetes/etcd.new /etc/kubernetes/manifests/etcd.yaml'

until new=$(ctl member list | awk -F', ' '$2 == "started" && $6 == "true" { print $1 }') && [ -n "$new" ]; do sleep 1; done
until ctl member promote "$new"; do sleep 1; done
until ctl endpoint health --cluster; do sleep 1; done
