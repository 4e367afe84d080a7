#!/usr/bin/env bash
# The snapshot comes from cp-3, and is restored into a new data directory, with the default token and a smaller bump.
# Schedulers and controller managers are stopped together with the API servers, and the kubelets are restarted.
nodes='cp-3 cp-2 cp-1'
m=/etc/kubernetes/manifests
ssh cp-3 etcdctl snapshot save /root/etcd-today.db
scp cp-3:/root/etcd-today.db ~/snapshot.db
lab answer snapshot-revision "$(etcdutl snapshot status ~/snapshot.db -w json | jq .revision)" || true
echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"late","namespace":"default"}}' | kubectl apply -f -
kubectl delete ns/shop --wait=false
until [ -z "$(kubectl get namespace shop --ignore-not-found -o name || echo error)" ]; do sleep 1; done
for n in $nodes; do ssh "$n" "mkdir -p /root/parked && mv $m/kube-*.yaml /root/parked/"; done
for n in $nodes; do while ssh "$n" pgrep -x kube-apiserver >/dev/null; do sleep 1; done; done
for n in $nodes; do ssh "$n" mv $m/etcd.yaml /root/parked/; done
for n in $nodes; do while ssh "$n" pgrep -x etcd >/dev/null; do sleep 1; done; done
cluster=cp-3=https://172.30.0.13:2380,cp-2=https://172.30.0.12:2380,cp-1=https://172.30.0.11:2380
for n in $nodes; do
  scp ~/snapshot.db "$n":/root/backup.db
  ssh "$n" "etcdutl snapshot restore /root/backup.db --data-dir=/var/lib/etcd-restored --name=$n --initial-cluster=$cluster \
    --initial-advertise-peer-urls=https://172.30.0.1${n#cp-}:2380 --bump-revision=500000 --mark-compacted"
  ssh "$n" "sed -i 's|/var/lib/etcd|/var/lib/etcd-restored|' /root/parked/etcd.yaml"
done
for n in $nodes; do ssh "$n" mv /root/parked/etcd.yaml $m/; done
until ssh cp-2 etcdctl endpoint health --cluster; do sleep 1; done
for n in $nodes; do ssh "$n" "mv /root/parked/*.yaml $m/"; done
for n in $nodes; do until kubectl --server "https://$n:6443" --request-timeout=3s get --raw /readyz; do sleep 1; done; done
for n in $nodes w-1 w-2; do ssh "$n" systemctl restart kubelet; done
until kubectl -n shop rollout status deployment/web --timeout=10s; do sleep 1; done
