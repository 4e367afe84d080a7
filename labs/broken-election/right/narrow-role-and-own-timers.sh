#!/usr/bin/env bash
# Repairs with a Role for the one lease only, by dropping --leader-elect=false, or with explicit timers of 20/15/3 s.
# etcd's leader is killed with pkill on its node.
flags() { for n in cp-1 cp-2 cp-3; do ssh $n "grep -o -e '--leader-elect.*' /etc/kubernetes/manifests/$1.yaml" || true; done; }
cause=
for c in kube-scheduler kube-controller-manager; do
  f=$(flags $c)
  duration=$(sed -n 's/.*lease-duration=//p' <<<"$f" | tail -n 1)
  deadline=$(sed -n 's/.*renew-deadline=//p' <<<"$f" | tail -n 1)
  if [[ $(kubectl auth can-i update leases/$c -n kube-system --as=system:$c || true) == no* ]]; then cause=forbidden
  elif [[ $f == *--leader-elect=false* ]]; then cause=switched-off
  elif [ "${duration:-15s}" = "${deadline:-10s}" ]; then cause=refused
  elif [ "${duration:-15s}" != 15s ]; then cause=hasty; fi
  [ -z "$cause" ] || break
done
lab answer component "$c" || true
lab answer cause "$cause" || true
file=/etc/kubernetes/manifests/$c.yaml
case $cause in
forbidden)
  kubectl -n kube-system create role own-lease --verb=get,update --resource=leases.coordination.k8s.io --resource-name="$c"
  kubectl -n kube-system create role new-lease --verb=create --resource=leases.coordination.k8s.io
  for r in own-lease new-lease; do kubectl -n kube-system create rolebinding $r --role=$r --user="system:$c"; done ;;
switched-off) for n in cp-1 cp-2 cp-3; do ssh $n "sed -i /--leader-elect=false/d $file"; done ;;
*)
  timers='p;s/--leader.*/--leader-elect-lease-duration=20s/p;s/--leader.*/--leader-elect-renew-deadline=15s/p;s/--leader.*/--leader-elect-retry-period=3s/'
  for n in cp-1 cp-2 cp-3; do ssh $n "sed -i -e /--leader-elect-/d -e '/--leader-elect=true/{$timers}' $file"; done
  until [ "$(kubectl -n kube-system get lease "$c" -o jsonpath='{.spec.leaseDurationSeconds}')" = 20 ]; do sleep 1; done ;;
esac
# The lesson says that the verdict tells when the cluster has been quiet for long enough.
end=$((SECONDS + 180))
until [ "$(lab check repair --json | jq -r '.tasks[] | select(.id == "repair") | .code')" = not-proven ] || ((SECONDS > end)); do sleep 2; done
leader=$(ssh cp-2 etcdctl endpoint status --cluster | awk -F', ' '$9 == "true" {print $1}' | sed -E 's/.*\.1([123]):2379/cp-\1/')
ssh "$leader" pkill -KILL -x etcd
