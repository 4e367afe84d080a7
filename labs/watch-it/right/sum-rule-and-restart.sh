#!/usr/bin/env bash
# The rule uses a sum with a fallback, waits 8 s, and has labels and annotations. It is loaded under another file name
# by a restart. Schedulers are killed with pkill, and the reading keeps the metric's HELP and TYPE lines.
query() { curl -fsS -m 5 http://lb-1:9090/api/v1/query --data-urlencode "query=$1" | jq -e -r ".data.result[0].metric${2:-} // empty"; }
holder() { kubectl -n kube-system get lease kube-scheduler -o jsonpath='{.spec.holderIdentity}'; }
crash() { old=$(holder); ssh "${old%%_*}" pkill -9 -x kube-scheduler; }
until node=$(query 'etcd_server_is_leader > 0' .instance) && [ -n "$node" ]; do sleep 1; done
lab answer etcd-leader "$node" || true
token=$(kubectl -n kube-system create token prometheus --duration=1h)
crash
for node in cp-3 cp-2 cp-1; do
  ssh $node "curl -sk -m 2 -H 'Authorization: Bearer $token' https://127.0.0.1:10259/metrics" | grep leader_election_master_status || true
done >~/reading.tmp
mv ~/reading.tmp ~/reading.txt
cat >~/no-leader.yml <<'END'
groups:
  - name: scheduling
    rules:
      - alert: NoSchedulerLeads
        expr: (sum(leader_election_master_status{job="scheduler"}) or vector(0)) < 1
        for: 8s
        labels: {severity: warning}
        annotations: {summary: No scheduler holds the lease}
END
promtool test rules ~/runs/*.yml || true
until new=$(holder) && [ -n "$new" ] && [ "$new" != "$old" ]; do sleep 1; done
scp ~/no-leader.yml lb-1:/etc/prometheus/rules/scheduling.yml
ssh lb-1 systemctl restart prometheus
until [ -n "$(query 'leader_election_master_status{job="scheduler"} == 1 and timestamp(leader_election_master_status) > time() - 3')" ]; do sleep 1; done
crash
until [ -n "$(query 'ALERTS{alertname="NoSchedulerLeads",alertstate="firing"}')" ]; do sleep 1; done
while [ -n "$(query 'ALERTS{alertname="NoSchedulerLeads"}')" ]; do sleep 1; done
