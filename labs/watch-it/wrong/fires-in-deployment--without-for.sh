# task: write-rule
# Fires as soon as no scheduler leads, also during a clean handover.
cat >~/no-leader.yml <<'RULE'
groups:
  - name: my-rules
    rules:
      - alert: NoSchedulerLeads
        expr: sum(leader_election_master_status{job="scheduler"}) == 0
RULE
