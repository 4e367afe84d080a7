# The incident as an investigation for visitors without a lab. It is written for seed 7.
looks:
  - ask: What do the developers see?
    run: |
      TIMEFORMAT='%1R s'
      for i in 1 2 3 4 5 6; do
        time timeout 2 kubectl annotate --overwrite namespace default test=$RANDOM || echo 'timed out'
      done
  - ask: Are all nodes Ready?
    run: timeout 10 kubectl get nodes
  - ask: Are the control plane Pods running?
    run: timeout 10 kubectl -n kube-system get pods
  - ask: Which API servers does the load balancer consider healthy?
    run: |
      ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock | cut -d, -f2,18" | grep ^cp-
  - ask: How long does a write take on each API server?
    run: |
      TIMEFORMAT='%1R s'
      for node in cp-1 cp-2 cp-3; do
        echo "== $node"
        time timeout 4 kubectl -s https://$node:6443 annotate --overwrite namespace default test=$RANDOM
      done
  - ask: Is etcd healthy?
    run: |
      ssh cp-1 etcdctl endpoint health --cluster 2>&1 | grep -v '^{' | cut -c1-110
  - ask: Is the network between the control plane nodes OK?
    run: |
      for pair in 'cp-1 cp-2' 'cp-1 cp-3' 'cp-2 cp-3'; do
        read -r from to <<<"$pair"
        echo "== $from to $to"; ssh $from ping -c 5 -i 0.2 -W 2 $to | tail -n 2
      done
  - ask: Which etcd member is the leader, and has that changed?
    run: |
      for node in cp-1 cp-2 cp-3; do
        echo $node $(ssh $node curl -s -m 3 127.0.0.1:2381/metrics | grep -E '^etcd_server_(is_leader|leader_changes)')
      done
  - ask: What warnings is each etcd member logging?
    run: |
      for node in cp-1 cp-2 cp-3; do
        echo "== $node"
        ssh $node 'crictl logs --tail 100 $(crictl ps -q --name etcd)' 2>&1 |
          jq -rR 'fromjson? | select(.level == "warn") | .msg' | cut -c1-100 | sort | uniq -c | sort -nr | head -n 4
      done
  - ask: How large is the etcd database?
    run: |
      for node in cp-1 cp-2 cp-3; do
        ssh $node curl -s -m 3 127.0.0.1:2381/metrics | awk -v node=$node '
          /^etcd_mvcc_db_total_size_in_bytes/ { size = $2 } /^etcd_server_quota_backend_bytes/ { quota = $2 }
          END { printf "%s %.1f MB of %.0f MB\n", node, size / 1e6, quota / 1e6 }'
      done
  - ask: Are the API servers queuing or rejecting requests?
    run: |
      for node in cp-1 cp-2 cp-3; do
        timeout 4 kubectl -s https://$node:6443 get --raw /debug/api_priority_and_fairness/dump_priority_levels |
          awk -F, -v node=$node 'NR > 1 { w += $5; r += $8 } END { if (NR) print node, "waiting:", w, "rejected:", r }'
      done
  - ask: How long do fsyncs take on each etcd member?
    run: |
      syncs() { ssh $1 curl -s -m 2 127.0.0.1:2381/metrics | awk '/^etcd_disk_wal_fsync_duration_seconds_(sum|count)/ { printf "%s ", $2 }'; }
      for node in cp-1 cp-2 cp-3; do
        before=$(syncs $node); sleep 2; after=$(syncs $node)
        echo $node $before $after | awk '$5 > $3 { printf "%s mean fsync %.4f s\n", $1, ($4 - $2) / ($5 - $3); next } { print $1, "no syncs seen" }'
      done
  - ask: Are any admission webhooks registered?
    run: timeout 10 kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations
causes:
  - say: The network to one control plane node is dropping packets
    why: Pings between all three nodes are fast, and none are lost. The delay is inside cp-3.
  - say: One etcd member has a slow disk, which holds up its API server
    right: true
    why: Writes are slow only through cp-3, and its etcd member takes far longer to fsync than the other two. That API server uses only its local member, and still passes the load balancer's TCP check.
  - say: The etcd database is close to its quota and needs defragmenting
    why: The database uses a tiny fraction of its quota. All three members hold the same data, but only one is slow.
  - say: A client is flooding one API server, so other requests have to queue
    why: No API server has a backlog of queued requests. The server on cp-3 accepts requests right away and then waits for etcd.
ways:
  - say: Take the API server on cp-3 out of rotation
    run: |
      ssh lb-1 "echo disable server kube-apiservers/cp-3 | socat - /var/lib/haproxy/admin.sock"
    watch: 30
    restores: true
    why: The slow member is a follower, so the other two can commit writes without waiting for it. This helps only the load balancer's clients. Pods can still reach cp-3 until you stop its API server.
  - say: Move the etcd leadership to cp-2
    run: |
      ssh cp-2 'etcdctl --endpoints=https://cp-1:2379,https://cp-2:2379,https://cp-3:2379 --command-timeout 20s \
        move-leader $(etcdctl member list | grep cp-2 | cut -d, -f1)'
    watch: 20
    restores: false
    why: That helps only if the slow member is the leader, and here it was a follower. Requests that reached the API server on cp-3 still waited for its disk.
  - say: Reboot cp-3
    run: |
      lab power-off cp-3
      lab power-on cp-3
    watch: 30
    restores: false
    why: The disk was just as slow after the reboot. As soon as the API server's port was open again, the load balancer put it back in rotation.
