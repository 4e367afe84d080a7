#!/usr/bin/env bash
# tasks: etcd-leader write-rule read-by-hand see-it-fire
# Uses sum() instead of absent(), loads the rule under another file name, and takes the reading in parallel, with node names, during the same failover.
q() { promtool query instant http://lb-1:9090 "$1"; }
for _ in $(seq 15); do
  node=$(q 'topk(1, etcd_server_is_leader > 0)' | grep -om1 'cp-[0-9]') && break
  sleep 1
done
lab answer etcd-leader "node/$node" || true
cat > ~/no-leader.yml <<'R'
groups:
  - name: my-schedulers
    rules:
      - alert: NoSchedulerLeads
        expr: |
          (sum(leader_election_master_status{job="scheduler"}) or vector(0)) < 1
        for: 6000ms
R
ssh lb-1 'cat > /etc/prometheus/rules/schedulers.yml && systemctl reload prometheus' < ~/no-leader.yml
token=$(kubectl -n kube-system create token prometheus)
sleep 4
leader=$(kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}')
lab kill "${leader%_*}/kube-scheduler"
sleep 4
for n in cp-1 cp-2 cp-3; do
  { ssh -n "$n" "curl -sk -m 3 --oauth2-bearer $token https://127.0.0.1:10259/metrics" | grep ^leader_election_master_status | sed "s/^/$n: /" || true; } &
done | sort > ~/reading.txt
for _ in $(seq 25); do
  [[ $(q 'sum(leader_election_master_status{job="scheduler"})' || true) == *'=> 1 '* && $SECONDS -gt 25 ]] && break
  sleep 1
done
exit 0
