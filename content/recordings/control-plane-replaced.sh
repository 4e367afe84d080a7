# lab: etcd-quorum
# title: The static Pods are replaced one node at a time, and then all at once
# The version stays the same. A new label makes each manifest a new Pod, as a new image does in an upgrade.
nodes='cp-1 cp-2 cp-3'
components='etcd kube-apiserver kube-controller-manager kube-scheduler'
replace() { # NODE ROUND COMPONENT…: changes the manifests, and waits until each new process is healthy
  ssh "$1" bash -s -- "$@" <<'SCRIPT'
node=$1 round=$2
shift 2
declare -A old health=(
  [etcd]=http://127.0.0.1:2381/readyz [kube-apiserver]=https://$node:6443/readyz
  [kube-controller-manager]=https://127.0.0.1:10257/healthz [kube-scheduler]=https://127.0.0.1:10259/healthz
)
for component; do
  old[$component]=$(pgrep -x "${component:0:15}")
  sed "s/^  labels:$/&\n    $round: replaced/" "/etc/kubernetes/manifests/$component.yaml" >"/etc/kubernetes/$component.new"
  mv "/etc/kubernetes/$component.new" "/etc/kubernetes/manifests/$component.yaml"
done
# An API server with open watches ends only when the kubelet kills it after 30 s. To keep the recording short, it gets 5 s.
if [ -n "${old[kube-apiserver]:-}" ]; then
  timeout 5 tail --pid="${old[kube-apiserver]}" -f /dev/null || kill -KILL "${old[kube-apiserver]}"
fi
for component; do
  while [ -e "/proc/${old[$component]}" ]; do sleep 0.2; done
  until curl -fsk --max-time 2 -o /dev/null "${health[$component]}"; do sleep 0.3; done
done
SCRIPT
}
both_lead() { # waits until both leases are renewed
  local since lease
  since=$(date -u +%FT%T)
  for lease in kube-controller-manager kube-scheduler; do
    until [[ $(kubectl -n kube-system get lease "$lease" -o jsonpath='{.spec.renewTime}') > $since ]]; do sleep 1; done
  done
}

for node in $nodes; do
  for component in $components; do replace "$node" in-turn "$component"; done
done
both_lead
sleep 10

for node in $nodes; do replace "$node" at-once $components & done
wait
both_lead
