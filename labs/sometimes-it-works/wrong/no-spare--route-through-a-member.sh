# task: again
# shellcheck disable=SC2154 # common.sh sets the variables.
# Moving the leader alone fails the first step of the test.
ssh "$leader" etcdctl move-leader "$(id_of "$third")"
until lab start; do sleep 2; done
until verdict=$(lab check again) || [[ $verdict =~ outage-repeated|no-spare|disturbed ]]; do sleep 2; done
[[ $verdict == *outage-repeated* ]]

# Now the users survive the next bad link. But the third member also carries the packets between the other two.
ssh "$leader" ip route add "$(address "$follower")" via "$(address "$third")"
ssh "$follower" ip route add "$(address "$leader")" via "$(address "$third")"
for n in 1 2 3; do
  ssh "cp-$n" "sed -i 's|--etcd-servers=.*|--etcd-servers=https://$(address "etcd-$n"):2379|' /etc/kubernetes/manifests/kube-apiserver.yaml"
done
for n in 1 2 3; do
  until ssh "cp-$n" "pgrep -f 'etcd-servers=[^ ,]* -' && curl -skf -m 2 https://localhost:6443/readyz" >/dev/null; do sleep 2; done
done
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
