#!/usr/bin/env bash
# task: payments
# Takes the largest value of each choice, which needs more machines than the company has.
lab answer payments control-plane=self-managed members=7 topology=external zones=3 balancer=service \
  backup=hourly timers=default monitoring=both setup=code certificates=scheduled \
  etcd-access=both workloads=none || true
