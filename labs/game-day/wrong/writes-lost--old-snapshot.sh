# task: nothing-lost
# Restores last night's backup during a game. The cluster works again, but the orders since the backup are gone. No
# drawn fault gets in the way, because this game waits for an instructor.
until lab start 3 instructor; do sleep 1; done
until [ "$(kubectl -n orders get configmaps -o name | grep -c order-)" -ge 2 ]; do sleep 0.5; done

ssh cp-1 cat /var/backups/etcd-last-night.db >~/backup.db
for node in cp-1 cp-2 cp-3; do
  ssh $node 'mv /etc/kubernetes/manifests/{etcd,kube-apiserver}.yaml /root/ && pkill -KILL -x kube-apiserver; true'
done
cluster=cp-1=https://172.30.0.11:2380,cp-2=https://172.30.0.12:2380,cp-3=https://172.30.0.13:2380
for node in cp-1 cp-2 cp-3; do
  while ssh $node "pgrep -x 'etcd|kube-apiserver'" >/dev/null; do sleep 0.5; done
  ssh $node 'cat >/root/backup.db && rm -rf /var/lib/etcd/member' <~/backup.db
  ssh $node etcdutl snapshot restore /root/backup.db --name $node --data-dir /var/lib/etcd \
    --initial-cluster $cluster --initial-cluster-token restored \
    --initial-advertise-peer-urls https://172.30.0.1${node#cp-}:2380 \
    --bump-revision 1000000000 --mark-compacted
done
for node in cp-1 cp-2 cp-3; do ssh $node 'mv /root/{etcd,kube-apiserver}.yaml /etc/kubernetes/manifests/'; done
until kubectl get --raw /readyz --request-timeout=5s; do sleep 1; done
