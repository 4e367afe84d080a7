#!/usr/bin/env bash
# Writes the rule and loads it. Then kills the leading scheduler, and reads the metric before another one leads.
holder() { kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}'; }
query() { promtool query instant http://lb-1:9090 "$1"; }

cat >~/no-leader.yml <<'RULE'
groups:
  - name: my-rules
    rules:
      - alert: NoSchedulerLeads
        expr: (sum(leader_election_master_status{job="scheduler"}) or vector(0)) == 0
        for: 8s
RULE
promtool test rules ~/runs/*.yml
until [ -n "$(query 'sum(leader_election_master_status{job="scheduler"}) == 1')" ]; do sleep 1; done
scp ~/no-leader.yml lb-1:/etc/prometheus/rules/
ssh lb-1 systemctl reload prometheus

until node=$(query 'etcd_server_is_leader == 1' | grep -o 'cp-[0-9]') && lab answer etcd-leader "$node"; do sleep 1; done

# On a busy machine, a short failover may be over before the alert fires. Then there is another one.
token=$(kubectl -n kube-system create token prometheus)
until lab check read-by-hand >/dev/null && lab check see-it-fire >/dev/null; do
  leader=$(holder)
  lab kill "${leader%_*}/kube-scheduler"
  for node in cp-1 cp-2 cp-3; do
    ssh "$node" "curl -sk -m 5 --oauth2-bearer $token https://127.0.0.1:10259/metrics" || true
  done | grep ^leader_election_master_status >~/reading.txt || true
  until now=$(holder) && [ -n "$now" ] && [ "$now" != "$leader" ]; do sleep 0.5; done
  until [ -z "$(query 'ALERTS{alertname="NoSchedulerLeads"}')" ]; do sleep 1; done
done
