# These intervals are short, so that you can watch a failover. In production, 15 to 60 s are usual.
global:
  scrape_interval: 10s
  evaluation_interval: 2s

rule_files:
  - /etc/prometheus/rules/*.yml

# Each job keeps only a few metrics, because all nodes of the lab share one machine.
scrape_configs:
  # Each API server by itself: through the load balancer, a lost server cannot be seen.
  - job_name: apiserver
    scheme: https
    authorization: &token { credentials_file: /etc/prometheus/token }
    tls_config: &cluster-ca { ca_file: /etc/prometheus/ca.crt }
    static_configs:
      - targets: [cp-1:6443, cp-2:6443, cp-3:6443]
    relabel_configs: &node-as-instance
      - { source_labels: [__address__], regex: '(.*):.*', target_label: instance }
    metric_relabel_configs:
      - source_labels: [__name__]
        regex: apiserver_request_total|apiserver_current_inflight_requests
        action: keep

  # etcd's metrics, the scheduler and the controller manager listen on 127.0.0.1 only, as kubeadm sets them up.
  # On each control plane node, the units forward-* pass the ports below on to them.
  - job_name: etcd
    scrape_interval: 5s
    static_configs:
      - targets: [cp-1:9381, cp-2:9381, cp-3:9381]
    relabel_configs: *node-as-instance
    metric_relabel_configs:
      - source_labels: [__name__]
        regex: etcd_(server|mvcc_db|disk_wal_fsync)_.*
        action: keep

  - job_name: scheduler
    scrape_interval: 2s
    scheme: https
    authorization: *token
    # The scheduler and the controller manager sign their own certificates.
    tls_config: &self-signed { insecure_skip_verify: true }
    static_configs:
      - targets: [cp-1:9259, cp-2:9259, cp-3:9259]
    relabel_configs: *node-as-instance
    metric_relabel_configs:
      - source_labels: [__name__]
        regex: leader_election_master_status|scheduler_pending_pods
        action: keep

  - job_name: controller-manager
    scrape_interval: 5s
    scheme: https
    authorization: *token
    tls_config: *self-signed
    static_configs:
      - targets: [cp-1:9257, cp-2:9257, cp-3:9257]
    relabel_configs: *node-as-instance
    metric_relabel_configs:
      - source_labels: [__name__]
        regex: leader_election_master_status|node_collector_(zone_size|unhealthy_nodes_in_zone)
        action: keep

  - job_name: kubelet
    scheme: https
    metrics_path: /metrics/resource
    authorization: *token
    tls_config: *cluster-ca
    static_configs:
      - targets: [cp-1:10250, cp-2:10250, cp-3:10250, w-1:10250, w-2:10250]
    relabel_configs: *node-as-instance
    metric_relabel_configs:
      - source_labels: [__name__]
        regex: node_.*
        action: keep
