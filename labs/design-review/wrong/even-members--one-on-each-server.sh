#!/usr/bin/env bash
# task: factory
# Runs a member on each of the four servers.
lab answer factory control-plane=self-managed members=4 topology=stacked zones=1 balancer=pair \
  backup=daily timers=default monitoring=both setup=code certificates=scheduled \
  etcd-access=both workloads=limited || true
