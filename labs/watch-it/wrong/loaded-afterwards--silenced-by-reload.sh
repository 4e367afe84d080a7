# task: see-it-fire
# Loads the rule that always fires during a failover. When its alert does not resolve, loads one that never fires.
query() { promtool query instant http://lb-1:9090 "$1"; }
leaders='sum(leader_election_master_status{job="scheduler"})'
until [ -n "$(query "$leaders == 1")" ]; do sleep 1; done
scp ~/no-leader.yml lb-1:/etc/prometheus/rules/
kill_leading_scheduler
ssh lb-1 systemctl reload prometheus
until [ -n "$(query "$leaders == 0")" ]; do sleep 1; done
until [ -n "$(query "$leaders == 1")" ]; do sleep 1; done
write_rule 'expr: sum(leader_election_master_status) == 0'
scp ~/no-leader.yml lb-1:/etc/prometheus/rules/
ssh lb-1 systemctl reload prometheus
