#!/usr/bin/env bash
# task: time-goes-on
# Restores with both flags, but bumps the revision by only 10, so dozens of revisions are used a second time.
ssh cp-1 etcdctl snapshot save /root/snapshot.db
ssh cp-1 cat /root/snapshot.db > ~/snapshot.db
kubectl -n default create configmap late
jq -n '{apiVersion: "v1", kind: "List", items: [range(30) | {apiVersion: "v1", kind: "ConfigMap", metadata: {name: "work-\(.)"}}]}' | kubectl create -f -
kubectl delete namespace shop --timeout=60s
nodes='cp-1 cp-2 cp-3'
address() { lab nodes --json | jq -r --arg n "$1" '.[] | select(.name == $n) | .address'; }
cluster=$(for n in $nodes; do echo "$n=https://$(address $n):2380"; done | paste -sd,)
for n in $nodes; do
  ssh $n 'cat > /root/restore.db' < ~/snapshot.db
  ssh $n etcdutl snapshot restore /root/restore.db --name $n --data-dir /root/staged --initial-cluster "$cluster" \
    --initial-cluster-token second-life --initial-advertise-peer-urls "https://$(address $n):2380" --bump-revision 10 --mark-compacted
done
for c in kube-apiserver etcd; do
  for n in $nodes; do ssh $n mv /etc/kubernetes/manifests/$c.yaml /root/; done
  sleep 2
  for n in $nodes; do
    for i in $(seq 20); do
      ssh $n pgrep -x $c >/dev/null || continue 2
      lab kill $n/$c || true
      sleep 1
    done
    echo "$c still runs on $n" >&2; exit 1
  done
done
for n in $nodes; do ssh $n 'mv /var/lib/etcd/member /root/member-old && mv /root/staged/member /var/lib/etcd/'; done
for n in $nodes; do ssh $n mv /root/etcd.yaml /etc/kubernetes/manifests/; done
# shellcheck disable=SC2034 # The variable only counts.
for i in $(seq 10); do ssh cp-1 etcdctl endpoint health --cluster && break; sleep 2; done
for n in $nodes; do ssh $n mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/; done
for n in $nodes; do for c in kube-controller-manager kube-scheduler; do lab kill $n/$c || true; done; done
end=$((SECONDS + 30))
until kubectl --request-timeout=3s get --raw /readyz || ((SECONDS > end)); do sleep 2; done
