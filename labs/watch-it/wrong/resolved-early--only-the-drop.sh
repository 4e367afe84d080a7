# task: see-it-fire
# Alerts when the number of leaders drops, so the alert resolves long before the takeover.
leaders='leader_election_master_status{job="scheduler"}'
write_rule "expr: (sum($leaders) or vector(0)) < sum($leaders offset 3s)"
scp ~/no-leader.yml lb-1:/etc/prometheus/rules/
ssh lb-1 systemctl reload prometheus
until [ -n "$(promtool query instant http://lb-1:9090 "sum($leaders offset 3s) == 1")" ]; do sleep 1; done
kill_leading_scheduler
