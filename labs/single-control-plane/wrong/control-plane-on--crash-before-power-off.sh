#!/usr/bin/env bash
# task: crash-restarted
# Crashes the web server twice while cp-1 is still on; only the delayed restart falls into the time when cp-1 is off.
pid=$(ssh w-1 pgrep -o halab-web)
ssh w-1 kill -KILL "$pid"
# shellcheck disable=SC2034 # The variable only counts.
for i in $(seq 30); do new=$(ssh w-1 pgrep -o halab-web) && [ "$new" != "$pid" ] && break; sleep 1; done
sleep 2
ssh w-1 kill -KILL "$new"
sleep 4
lab power-off cp-1
sleep 30
