# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# Prepares nothing, waits for the symptom, and repairs it as in the outage.
ssh "$leader" ip route add "$(address "$follower")" via "$(address w-1)"
ssh "$follower" ip route add "$(address "$leader")" via "$(address w-1)"
until lab start; do sleep 2; done
until reports etcd-1 'has_leader 0' || reports etcd-2 'has_leader 0' || reports etcd-3 'has_leader 0'; do sleep 1; done
# by hand:
for member in etcd-1 etcd-2 etcd-3; do
  ssh $member 'etcdctl move-leader $(etcdctl member list | grep -v $(hostname) | head -1 | cut -d, -f1)' && break
done || true
