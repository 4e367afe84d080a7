# The incident as an investigation for visitors without a lab. It is written for seed 7.
looks:
  - ask: What happens when I run kubectl?
    run: |
      for i in 1 2; do timeout 5 kubectl get nodes || echo 'no answer within 5 s'; done
  - ask: Do the API servers report that they are ready?
    run: |
      for host in lb cp-1 cp-2 cp-3; do echo $host $(curl -sk -m 3 -w ' in %{time_total} s' https://$host:6443/readyz); done
  - ask: Is etcd healthy?
    run: ssh cp-1 etcdctl endpoint health --cluster
  - ask: Which API servers does the load balancer consider healthy?
    run: |
      ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock | cut -d, -f2,18" | grep ^cp-
  - ask: Does it help to bypass the load balancer?
    run: |
      for node in cp-1 cp-2 cp-3; do
        timeout 3 kubectl -s https://$node:6443 get namespace default -o name || echo "$node: no answer within 3 s"
      done
  - ask: Does kubectl work with the emergency kubeconfig?
    run: |
      TIMEFORMAT='%1R s'
      time ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf --request-timeout=10s get nodes
  - ask: Are any Pods crashing?
    run: |
      ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf get pods -A
  - ask: Are any admission webhooks registered?
    run: |
      ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf \
        get validatingwebhookconfigurations,mutatingwebhookconfigurations
  - ask: How busy is each of an API server's priority levels?
    run: |
      ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf \
        get --raw /debug/api_priority_and_fairness/dump_priority_levels |
        awk -F', *' '{ printf "%-18s %16s %18s %17s\n", $1, $5, $6, $8 }'
  - ask: How long do fsyncs take on each etcd member?
    run: |
      for node in cp-1 cp-2 cp-3; do
        ssh $node curl -s -m 3 127.0.0.1:2381/metrics | awk -v node=$node '
          /^etcd_disk_wal_fsync_duration_seconds_sum/ { sum = $2 }
          /^etcd_disk_wal_fsync_duration_seconds_count/ { printf "%s mean fsync %.4f s\n", node, sum / $2 }'
      done
  - ask: What has been released recently?
    run: |
      for namespace in logging monitoring security; do
        ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf -n $namespace rollout history daemonset
      done
  - ask: Which ServiceAccounts have requests open right now?
    run: |
      ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf \
        get --raw '/debug/api_priority_and_fairness/dump_requests?includeRequestDetails=1' |
        grep -o 'system:serviceaccount:[^,]*' | sort | uniq -c | sort -nr
  - ask: Has the API server's certificate expired?
    run: |
      date -u
      ssh cp-1 openssl x509 -noout -dates -in /etc/kubernetes/pki/apiserver.crt
  - ask: Which FlowSchemas exist?
    run: |
      ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf get flowschemas | cut -c1-110
causes:
  - say: A slow etcd disk is holding up every request to the API
    why: etcd is healthy, and its fsyncs are fast. With the emergency kubeconfig, the same request returns right away.
  - say: The load balancer is sending requests to an API server that has hung
    why: All three API servers are ready, and bypassing the load balancer doesn't help. What matters is who sends the request, not which server gets it.
  - say: A monitoring agent is using up the priority level that admins share
    right: true
    why: Nearly all open requests come from node-stats, whose FlowSchema puts them in global-default, where they fill the queue. The emergency kubeconfig works because its group is exempt.
  - say: An admission webhook is down, and requests wait for it to time out
    why: No webhooks are registered. Reads are hanging too, and reads never go through admission.
ways:
  - say: Roll back node-stats, using the emergency kubeconfig
    run: |
      ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf -n monitoring rollout undo daemonset/node-stats
    watch: 30
    restores: true
    why: The exempt credentials skipped the queue, and the previous version of the agent doesn't flood the API. To survive the next bad release, give the agents a small priority level of their own.
  - say: Restart the API servers, one at a time
    run: |
      for node in cp-1 cp-2 cp-3; do
        lab kill $node/kube-apiserver
        curl -skf -m 2 --retry 12 --retry-delay 1 --retry-all-errors --retry-max-time 11 https://$node:6443/readyz
        echo
      done
    watch: 25
    restores: false
    why: Each restart emptied that server's queue, but the agent filled it again within seconds.
  - say: Restart the node-stats Pods, using the emergency kubeconfig
    run: |
      ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf -n monitoring delete pods --all --timeout=30s
    watch: 30
    restores: false
    why: Any relief was brief. The DaemonSet replaced the Pods with the same faulty version, which flooded the API servers again.
