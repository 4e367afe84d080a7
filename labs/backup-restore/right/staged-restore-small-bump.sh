#!/usr/bin/env bash
# tasks: snapshot snapshot-revision lose restore time-goes-on works
# Takes the snapshot on cp-3, unpacks it beforehand with a bump of only 50000, then kills the servers and swaps the data in.
ssh cp-3 etcdctl snapshot save /root/backup.db
ssh cp-3 cat /root/backup.db > ~/snapshot.part
mv ~/snapshot.part ~/snapshot.db
lab answer snapshot-revision "$(etcdutl snapshot status ~/snapshot.db -w json | jq .revision)" || true
kubectl -n default create configmap late
kubectl delete namespace shop --timeout=60s
nodes='cp-1 cp-2 cp-3'
address() { lab nodes --json | jq -r --arg n "$1" '.[] | select(.name == $n) | .address'; }
cluster=$(for n in $nodes; do echo "$n=https://$(address $n):2380"; done | paste -sd,)
for n in $nodes; do
  ssh $n 'cat > /root/restore.db' < ~/snapshot.db
  ssh $n etcdutl snapshot restore /root/restore.db --name $n --data-dir /root/staged --initial-cluster "$cluster" \
    --initial-cluster-token second-life --initial-advertise-peer-urls "https://$(address $n):2380" --bump-revision 50000 --mark-compacted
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
