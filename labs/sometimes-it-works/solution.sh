#!/usr/bin/env bash
# Moves etcd's leader away from the bad link, routes around the link, and gives each API server one member.
address() { getent hosts "$1" | cut -d ' ' -f 1; }
until_passed() { until lab check "$1" >/dev/null; do sleep 2; done; }

# One member has no leader.
until for n in 1 2 3; do ssh "etcd-$n" etcdctl endpoint status; done | grep 'no leader'; do sleep 1; done

# Two members lose the packets between them, and the third reaches both.
for members in 'etcd-1 etcd-2 etcd-3' 'etcd-1 etcd-3 etcd-2' 'etcd-2 etcd-3 etcd-1'; do
  read -r one other third <<<"$members"
  ssh "$one" ping -c 5 -i 0.2 -W 2 "$other" | grep ' 0% packet loss' || break
done
lab answer cause "$one $other"

# First aid: all members can reach a leader on the third machine. Only the present leader accepts this command.
id=$(ssh "$third" etcdctl member list | grep ", $third," | cut -d , -f 1)
ssh "$one" etcdctl move-leader "$id" || ssh "$other" etcdctl move-leader "$id"
until_passed complete

# The two ends need a path that does not depend on the third member.
ssh "$one" ip route add "$(address "$other")" via "$(address w-1)"
ssh "$other" ip route add "$(address "$one")" via "$(address w-1)"

# An API server with one member is not ready while that member has no leader, so the load balancer avoids it.
for n in 1 2 3; do
  flag=--etcd-servers=https://$(address "etcd-$n"):2379
  ssh "cp-$n" "sed -i 's|--etcd-servers=.*|$flag|' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until ssh "cp-$n" "pgrep -f 'etcd-servers=[^ ,]* -' && curl -skf -m 2 https://localhost:6443/readyz" >/dev/null; do sleep 2; done
done

until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
