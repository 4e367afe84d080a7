#!/usr/bin/env bash
# The ConfigMap comes from a manifest with server-side apply, and the process that dies is etcd on cp-3, killed with pkill.
holder=$(kubectl -n kube-system get lease kube-scheduler -o json | jq -r .spec.holderIdentity)
lab answer find-leader "node/${holder%%_*}" || true
kubectl apply --server-side -f - <<'END'
apiVersion: v1
kind: ConfigMap
metadata: {name: first-steps, namespace: default, labels: {course: halab}}
data: {from: workstation}
END
ssh cp-3 pkill -9 -x etcd
until ssh cp-3 etcdctl endpoint health; do sleep 1; done
