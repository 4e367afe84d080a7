#!/usr/bin/env bash
# Stops no member: the leadership moves, and the balancer is told to avoid the API server.
cat >step-aside <<'SCRIPT'
is_slow() { # SYNCS: whether more syncs than this have taken over 256 ms
  slow=$(curl -s -m 2 127.0.0.1:2381/metrics | awk '/wal_fsync.*le="0.256"/ { fast = $2 } /wal_fsync.*_count/ { print $2 - fast }')
  ((slow > $1))
}
balancer() { ssh lb-1 "echo $1 | socat - /var/lib/haproxy/admin.sock"; }
step_aside() {
  # Both commands go to the member that is slow, so either can time out.
  while curl -s -m 2 127.0.0.1:2381/metrics | grep -qx 'etcd_server_is_leader 1'; do
    etcdctl move-leader "$(etcdctl member list --consistency s | grep -v "$(hostname)" | head -1 | cut -d, -f1)" || sleep 1
  done
  balancer 'show stat' | grep -q MAINT || balancer "disable server kube-apiservers/$(hostname)"
}
SCRIPT
slow=
until [[ $slow ]]; do
  for node in cp-1 cp-2 cp-3; do
    if ssh $node 'cat >/root/step-aside; . /root/step-aside; is_slow 3' <step-aside; then slow=$node; fi
  done
done
ssh "$slow" '. /root/step-aside; step_aside'
lab answer cause "fsync is slow on etcd-$slow"
until lab check serve >/dev/null; do sleep 5; done

ssh lb-1 "echo enable server kube-apiservers/$slow | socat - /var/lib/haproxy/admin.sock"
for node in cp-1 cp-2 cp-3; do
  ssh $node 'setsid bash -c ". /root/step-aside; is_slow 0; limit=\$((slow + 5))
    until is_slow \$limit; do sleep 3; done; step_aside" >/root/log 2>&1 </dev/null &'
done
until lab start; do sleep 3; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
