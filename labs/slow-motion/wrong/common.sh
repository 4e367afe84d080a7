# shellcheck disable=SC2034 # The attempts use the variables.
# The member that has spent the most time in syncs.
slow=$(for node in cp-1 cp-2 cp-3; do
  ssh $node curl -s 127.0.0.1:2381/metrics | sed -n "s/^etcd_disk_wal_fsync_duration_seconds_sum/$node/p"
done | sort -gk2 | tail -1 | cut -d' ' -f1)
out_of_rotation() { # NODE
  ssh lb-1 "echo disable server kube-apiservers/$1 | socat - /var/lib/haproxy/admin.sock"
}
hand_over() { # NODE, which may not lead
  ssh "$1" 'etcdctl --command-timeout 20s move-leader $(etcdctl member list | grep -v $(hostname) | head -1 | cut -d, -f1)' || true
}
mitigate_and_test() {
  lab answer cause "$slow disk"
  hand_over "$slow"
  ssh lb-1 "echo 'set weight kube-apiservers/$slow 0; shutdown sessions server kube-apiservers/$slow' | socat - /var/lib/haproxy/admin.sock"
  until lab check serve >/dev/null; do sleep 3; done
  ssh lb-1 "echo set weight kube-apiservers/$slow 1 | socat - /var/lib/haproxy/admin.sock"
  until lab start; do sleep 3; done
}
