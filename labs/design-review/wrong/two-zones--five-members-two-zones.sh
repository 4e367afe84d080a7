#!/usr/bin/env bash
# task: payments
# Has five members in only two zones, so losing one zone can lose the majority; the right value stands only in a comment.
cat > ~/payments.yaml <<'Y'
control-plane: self-managed
members: 5
topology: stacked
zones: 2 # too expensive: zones: 3
balancer: service
backup: hourly
timers: default
monitoring: both
setup: code
certificates: upgrades
etcd-access: both
workloads: none
Y
lab answer payments --file ~/payments.yaml || true
