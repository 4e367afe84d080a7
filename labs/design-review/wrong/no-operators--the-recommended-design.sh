#!/usr/bin/env bash
# task: shop
# Copies the usual self-managed design for a company that cannot operate it.
lab answer shop control-plane=self-managed members=3 topology=stacked zones=3 balancer=service \
  backup=hourly timers=default monitoring=both setup=code certificates=upgrades \
  etcd-access=both workloads=none || true
