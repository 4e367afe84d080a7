# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# Waits for a fixed time instead of a symptom, and then repairs as in the outage.
ssh "$leader" ip route add "$(address "$follower")" via "$(address w-1)"
ssh "$follower" ip route add "$(address "$leader")" via "$(address w-1)"
until lab start; do sleep 2; done
sleep 25
for member in etcd-1 etcd-2 etcd-3; do
  ssh $member 'etcdctl move-leader $(etcdctl member list | grep -v $(hostname) | head -1 | cut -d, -f1)' && break
done || true
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
