# task: write-rule
# Forgets that the controller managers have the same metric, so the sum is never 0.
cat >~/no-leader.yml <<'RULE'
groups:
  - name: my-rules
    rules:
      - alert: NoSchedulerLeads
        expr: sum(leader_election_master_status) == 0
        for: 8s
RULE
