#!/usr/bin/env bash
# tasks: shop factory payments
# Writes its own YAML files: one with quotes and comments, one with Windows line ends and reversed keys, and one in JSON form.
cd "$(mktemp -d)" || exit 1
cat > shop.yaml <<'Y'
---
# Nobody here can operate etcd.
control-plane: "provider" # not self-managed
zones: 3
backup: 'daily'
monitoring: both
setup: code
Y
printf '%s: %s\r\n' workloads limited etcd-access both certificates scheduled setup runbook monitoring both timers default \
  backup daily balancer pair zones 1 topology stacked members 3 control-plane self-managed > factory.yaml
jq -n '{"control-plane":"self-managed",members:5,topology:"stacked",zones:3,balancer:"service",backup:"hourly",timers:"default",monitoring:"both",setup:"code",certificates:"upgrades","etcd-access":"both",workloads:"none"}' > payments.yaml
for c in shop factory payments; do lab answer "$c" --file "$c.yaml" || true; done
