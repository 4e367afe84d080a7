#!/usr/bin/env bash
# tasks: control-plane-off crash-restarted lost-pod-missing
# Swaps the roles of the workers: crashes the web server on w-2 by its process ID, and then loses w-1.
lab power-off cp-1
sleep 22
pid=$(ssh w-2 pgrep -o halab-web)
ssh w-2 kill -KILL "$pid"
for i in $(seq 20); do new=$(ssh w-2 pgrep -o halab-web) && [ "$new" != "$pid" ] && break; sleep 1; done
sleep 8
lab power-off w-1
# shellcheck disable=SC2034 # The variable only counts.
for i in $(seq 25); do curl -s -m 1 http://w-2:30080/ || echo no answer; sleep 1; done
