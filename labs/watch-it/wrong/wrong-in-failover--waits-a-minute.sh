# task: write-rule
# Copies the rule for the controller manager, which waits longer than a failover takes.
cat >~/no-leader.yml <<'RULE'
groups:
  - name: my-rules
    rules:
      - alert: NoSchedulerLeads
        expr: (sum(leader_election_master_status{job="scheduler"}) or vector(0)) == 0
        for: 1m
RULE
