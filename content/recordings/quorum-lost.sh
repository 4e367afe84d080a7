# lab: etcd-quorum
# title: etcd loses two of its three members, and gets one back
leads() { ssh "$1" etcdctl endpoint status -w json | jq -e '.[0].Status | .leader == .header.member_id' >/dev/null; }
followers=
for node in cp-1 cp-2 cp-3; do
  if leads "$node"; then leader=$node; else followers="$followers $node"; fi
done
read -r second _ <<<"$followers"
lab power-off "$leader"
until kubectl create configmap one-lost; do sleep 0.5; done
sleep 6
lab power-off "$second"
sleep 12
lab power-on "$second"
until kubectl create configmap one-back; do sleep 0.5; done
