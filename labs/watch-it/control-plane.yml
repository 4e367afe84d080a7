# Alerts for a cluster with three control plane nodes.
groups:
  - name: apiserver
    rules:
      - alert: ApiServerDown
        expr: up{job="apiserver"} == 0
        for: 1m
        annotations:
          summary: The API server on {{ $labels.instance }} does not answer.
      - alert: ApiServerErrors
        expr: |
          sum by (instance) (rate(apiserver_request_total{code=~"5.."}[5m]))
            / sum by (instance) (rate(apiserver_request_total[5m])) > 0.05
        for: 2m
        annotations:
          summary: More than 5 % of the requests to the API server on {{ $labels.instance }} fail.

  - name: etcd
    rules:
      - alert: EtcdMemberDown
        expr: up{job="etcd"} == 0
        for: 1m
        annotations:
          summary: The etcd member on {{ $labels.instance }} does not answer.
      - alert: EtcdMemberHasNoLeader
        expr: etcd_server_has_leader == 0
        for: 1m
        annotations:
          summary: The etcd member on {{ $labels.instance }} cannot reach a majority.
      - alert: EtcdLeaderChangesOften
        expr: increase(etcd_server_leader_changes_seen_total[15m]) > 3
        for: 5m
        annotations:
          summary: The etcd member on {{ $labels.instance }} has seen more than 3 new leaders in 15 minutes.
      - alert: EtcdDiskSlow
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) > 0.5
        for: 10m
        annotations:
          summary: One in 100 writes to etcd's disk on {{ $labels.instance }} takes more than 0.5 s.
      - alert: EtcdDatabaseFillsUp
        expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.7
        for: 10m
        annotations:
          summary: The database of etcd on {{ $labels.instance }} has reached 70 % of its quota.

  - name: scheduler
    rules:
      # A process that does not answer, or that takes no part in the election, does not have this metric.
      - alert: SchedulerMissing
        expr: (count(leader_election_master_status{job="scheduler"}) or vector(0)) < 3
        for: 1m
        annotations:
          summary: Only {{ $value }} of 3 schedulers take part in the election.

  - name: controller-manager
    rules:
      - alert: ControllerManagerMissing
        expr: (count(leader_election_master_status{job="controller-manager"}) or vector(0)) < 3
        for: 1m
        annotations:
          summary: Only {{ $value }} of 3 controller managers take part in the election.
      # If no controller manager answers, the sum has no value at all. "or vector(0)" turns that into 0.
      - alert: NoControllerManagerLeads
        expr: (sum(leader_election_master_status{job="controller-manager"}) or vector(0)) == 0
        for: 1m
        annotations:
          summary: No controller manager leads, so no Pod is replaced and no rollout continues.

  - name: nodes
    rules:
      - alert: KubeletDown
        expr: up{job="kubelet"} == 0
        for: 1m
        annotations:
          summary: The kubelet on {{ $labels.instance }} does not answer.
      # The leading controller manager counts the nodes that are not Ready.
      - alert: NodesNotReady
        expr: sum(node_collector_unhealthy_nodes_in_zone) > 0
        for: 1m
        annotations:
          summary: 'Nodes that are not Ready: {{ $value }}.'
