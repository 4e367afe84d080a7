#!/usr/bin/env bash
# tasks: two-controllers tuned
# Writes the timers in other units (0.25m, 0m10s, 2000ms), and restarts by scaling to 0, 1 and 2 instead of a rollout.
k() { kubectl -n knative-serving "$@"; }
held() {
  local end=$((SECONDS + 45))
  until k get leases -o json | jq -e '[.items[] | select((.metadata.name | startswith("controller.")) and .spec.leaseDurationSeconds == 15 and (.spec.holderIdentity // "") != "")] | length >= 9' >/dev/null; do
    ((SECONDS < end)) || return 0
    sleep 2
  done
}
k patch configmap config-leader-election --type merge -p '{"data":{"lease-duration":"0.25m","renew-deadline":"0m10s","retry-period":"2000ms"}}'
k scale deployment controller --replicas=0
k wait --for=delete pod -l app=controller --timeout=40s || true
k scale deployment controller --replicas=1
held
k scale deployment controller --replicas=2
k rollout status deployment controller --timeout=60s
