#!/usr/bin/env bash
# Gives a design for each company. Other designs pass, too.

# The shop has no operators, so a provider runs the control plane.
lab answer shop control-plane=provider zones=3 backup=daily monitoring=both setup=code

# The factory has four machines in one room, so its control plane nodes also run workloads.
lab answer factory control-plane=self-managed members=3 topology=stacked zones=1 balancer=pair \
  backup=daily timers=default monitoring=both setup=runbook certificates=scheduled \
  etcd-access=both workloads=limited

# The payment service must survive two lost members, or one lost site. This design is written into the lab's file.
for choice in control-plane=self-managed members=5 topology=external zones=3 balancer=service \
  backup=hourly timers=default monitoring=both setup=code certificates=upgrades \
  etcd-access=both workloads=none; do
  sed -i "s/^${choice%=*}:/& ${choice#*=}/" payments.yaml
done
lab answer payments --file payments.yaml
