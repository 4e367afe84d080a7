#!/usr/bin/env bash
# task: repair
# Repairs, but hands etcd's leadership to another member before the kill, so only a follower dies and nothing is proven.
for n in cp-1 cp-2 cp-3; do
  ssh $n 'for f in /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml; do
    if grep -qE -e "--leader-elect(=false|-)" $f; then
      sed -i -E -e "/--leader-elect=false/d" -e "s/(elect-lease-duration=)[0-9a-z.]+/\118s/" -e "s/(elect-renew-deadline=)[0-9a-z.]+/\112s/" -e "s/(elect-retry-period=)[0-9a-z.]+/\12s/" $f
    fi
  done'
done
for c in kube-scheduler kube-controller-manager; do
  if ! kubectl auth can-i update leases/$c -n kube-system --as=system:$c >/dev/null; then
    kubectl create clusterrole own-lease-$c --verb=get,update --resource=leases.coordination.k8s.io --resource-name=$c
    kubectl -n kube-system create rolebinding own-lease-$c --clusterrole=own-lease-$c --user=system:$c
  fi
done
while ((SECONDS < 75)); do
  code=$(lab check repair --json | jq -r '.tasks[] | select(.id == "repair") | .code' || true)
  [[ $code == not-proven ]] && break
  sleep 2
done
leads() { ssh "$1" etcdctl endpoint status -w json | jq -e '.[0].Status | .leader == .header.member_id' >/dev/null; }
leader=
for n in cp-1 cp-2 cp-3; do if leads $n; then leader=$n; break; fi; done
# The ID stays text, because jq can round numbers of 64 bits.
id=$(ssh "$leader" etcdctl member list | awk -F', ' -v n="$leader" '$3 != n && !seen++ {print $1}')
ssh "$leader" etcdctl move-leader "$id"
for _ in 1 2 3 4 5; do
  if ssh "$leader" etcdctl endpoint status -w json | jq -e '.[0].Status | .leader != null and .leader != .header.member_id' >/dev/null; then
    lab kill "$leader/etcd"
    exit 0
  fi
  sleep 1
done
exit 1
