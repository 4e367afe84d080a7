#!/usr/bin/env bash
# Hands in YAML files with the choices in another order. The shop and the factory back up hourly,
# and the payment service renews its certificates on a schedule.
cd "$(mktemp -d)" || exit
printf '%s: %s\n' setup code monitoring both backup hourly zones 3 control-plane provider >shop.yml
printf '%s: %s\n' workloads limited etcd-access both certificates scheduled setup runbook monitoring both timers default \
  backup hourly balancer pair zones 1 topology stacked members 3 control-plane self-managed >factory.yml
printf '%s: %s\n' workloads none etcd-access both certificates scheduled setup code monitoring both timers default \
  backup hourly balancer service zones 3 topology stacked members 5 control-plane self-managed >payments.yml
for company in payments factory shop; do
  { echo "# Design for $company"; cat $company.yml; } >design.yml
  lab answer $company --file design.yml || true
done
