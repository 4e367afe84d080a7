#!/usr/bin/env bash
# task: payments
# Uses only the two large data centres. One of them has the majority of the members.
lab answer payments control-plane=self-managed members=5 topology=stacked zones=2 balancer=service \
  backup=hourly timers=default monitoring=both setup=code certificates=upgrades \
  etcd-access=both workloads=none || true
