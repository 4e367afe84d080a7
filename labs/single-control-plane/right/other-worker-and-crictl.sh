#!/usr/bin/env bash
# Shuts cp-1 down from its own shell, ends the web server on w-2 with crictl, and loses w-1 instead of w-2.
before=$(kubectl get pods -o json | jq -c '[.items[].metadata.name]')
name=$(kubectl get deployment web -o jsonpath='{.spec.template.spec.containers[0].name}')
timeout 20 ssh cp-1 poweroff || true
for _ in $(seq 20); do curl -s -m 1 http://w-2:30080/ || true; sleep 1; done

old=$(ssh w-2 crictl ps -q --name "$name")
ssh w-2 crictl stop --timeout 0 "$old"
until new=$(ssh w-2 crictl ps -q --name "$name") && [[ -n $new && $new != "$old" ]]; do sleep 1; done
until lab load http://w-2:30080/ --for 3; do sleep 1; done

lab power-off w-1
lab load http://w-2:30080/ --for 26 || true

lab power-on cp-1
until pod=$(kubectl get pods --request-timeout=5s -o json | jq -er --argjson before "$before" '
  first(.items[] | select(any(.status.conditions[]?; .type == "Ready" and .status == "True")).metadata.name | select(IN($before[]) | not))'); do sleep 2; done
lab answer replacement "$pod" || true
