# The incident as an investigation for visitors without a lab. It is written for seed 7.
# The link fails just after the lab becomes ready, so each way begins with a step that takes a few seconds.
looks:
  - ask: What does the orders team see?
    run: |
      for i in 1 2 3 4 5 6; do timeout 2 kubectl get namespace orders -o name 2>/dev/null || echo 'no answer'; done
  - ask: Which API servers does the load balancer consider healthy?
    run: |
      ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock | cut -d, -f2,18" | grep ^cp-
  - ask: Do requests fail on every API server?
    run: |
      for node in cp-1 cp-2 cp-3; do
        echo $node $(for i in 1 2 3; do
          timeout 1.5 kubectl -s https://$node:6443 get --raw /api/v1/namespaces/orders &>/dev/null && echo ok || echo timeout
        done)
      done
  - ask: Are all nodes Ready?
    run: |
      for i in 1 2 3 4; do timeout 3 kubectl get nodes && break; echo 'no answer'; done
  - ask: Is the etcd service running on each of its hosts?
    run: |
      for node in etcd-1 etcd-2 etcd-3; do echo $node $(ssh $node systemctl is-active etcd); done
  - ask: Is etcd healthy?
    run: |
      ssh etcd-3 etcdctl --command-timeout 3s endpoint health --cluster 2>&1 | grep -v '^{' | cut -c1-110
  - ask: How long do fsyncs take on each etcd member?
    run: |
      for node in etcd-1 etcd-2 etcd-3; do
        ssh $node curl -s -m 3 127.0.0.1:2381/metrics | awk -v node=$node '
          /^etcd_disk_wal_fsync_duration_seconds_sum/ { sum = $2 }
          /^etcd_disk_wal_fsync_duration_seconds_count/ { printf "%s mean fsync %.4f s\n", node, sum / $2 }'
      done
  - ask: Which etcd members does each API server use?
    run: |
      for node in cp-1 cp-2 cp-3; do
        echo $node $(ssh $node grep etcd-servers= /etc/kubernetes/manifests/kube-apiserver.yaml | cut -d= -f2)
      done
  - ask: Which etcd member is the leader?
    run: |
      for node in etcd-1 etcd-2 etcd-3; do
        echo $node $(ssh $node curl -s -m 3 127.0.0.1:2381/metrics | grep -E '^etcd_server_(has|is)_leader')
      done
  - ask: Can a control plane node reach every etcd host?
    run: |
      for node in etcd-1 etcd-2 etcd-3; do
        echo "cp-1 to $node: $(ssh cp-1 ping -c 5 -i 0.2 -W 2 $node | grep 'packet loss')"
      done
  - ask: What is each etcd member logging?
    run: |
      for node in etcd-1 etcd-2 etcd-3; do
        echo "== $node"
        ssh $node journalctl -u etcd -n 60 -o cat | jq -rR 'fromjson? | .msg' |
          cut -c1-100 | sort | uniq -c | sort -nr | head -n 5
      done
  - ask: Can the etcd hosts reach each other?
    run: |
      for pair in 'etcd-1 etcd-2' 'etcd-1 etcd-3' 'etcd-2 etcd-3'; do
        read -r from to <<<"$pair"
        echo "$from to $to: $(ssh $from ping -c 8 -i 0.2 -W 2 $to | grep 'packet loss')"
      done
  - ask: Do all etcd members have the same data?
    run: |
      for node in etcd-1 etcd-2 etcd-3; do
        echo $node $(ssh $node etcdctl --command-timeout 3s endpoint status -w json |
          jq -c '.[0].Status | {revision: .header.revision, raftTerm, errors}')
      done
causes:
  - say: One of the three API servers is broken but still in rotation
    why: Requests time out on more than one API server. They all use the same three etcd members, and one of those members is unhealthy.
  - say: The disk on etcd-1 is too slow to keep up with the leader
    why: Fsync times are similar on all three members. etcd-1 is behind because the leader's messages aren't reaching it.
  - say: The link between etcd-1 and etcd-2 is dropping packets
    right: true
    why: Pings are lost only between those two hosts, so etcd-1 can't keep in touch with the leader. Every API server still sends some of its requests to etcd-1, where they hang.
  - say: The host etcd-1 has been cut off from the rest of the network
    why: Both cp-1 and etcd-3 can reach etcd-1 without losing a packet. The API servers would simply skip a member that they couldn't connect to.
ways:
  - say: Move the etcd leadership to etcd-3
    run: |
      for node in etcd-1 etcd-2; do ssh etcd-3 ping -c 4 $node | grep 'packet loss'; done
      ssh etcd-3 'etcdctl --endpoints=https://etcd-1:2379,https://etcd-2:2379,https://etcd-3:2379 \
        move-leader $(etcdctl member list | grep etcd-3 | cut -d, -f1)'
    watch: 30
    restores: true
    why: A follower only needs to reach the leader, and both of the other members can reach etcd-3. The link is still bad, so the next election could bring the outage back.
  - say: Stop etcd-3, which keeps ignoring etcd-1's vote requests
    run: |
      sleep 5 # while you decide
      ssh etcd-3 systemctl stop etcd
    watch: 25
    restores: false
    why: That made it worse. etcd-3 was the only member that the leader could reliably reach, so etcd lost quorum.
  - say: Rebuild etcd from etcd-1 with --force-new-cluster
    run: |
      orders() { ssh $1 etcdctl get --consistency=s --prefix --keys-only /registry/configmaps/orders/ | grep -c /order-; }
      sleep 18 # orders keep arriving while you decide
      echo "orders before: $(orders etcd-2)"
      lab power-off etcd-3
      lab power-off etcd-2
      ssh etcd-1 "sed -i 's/--name=/--force-new-cluster --name=/' /etc/systemd/system/etcd.service
        systemctl daemon-reload; systemctl restart etcd"
      echo "orders after: $(orders etcd-1)"
    watch: 40
    restores: false
    why: etcd-1 had been missing writes since the link went bad, and its stale data is now the only copy in use. Orders that had already been confirmed are gone.
