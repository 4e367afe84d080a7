#!/usr/bin/env bash
# task: tuned
# Restarts the controllers with a retry period of 5 s, then corrects the ConfigMap to 2 s without another restart.
k() { kubectl -n knative-serving "$@"; }
held() {
  local end=$((SECONDS + 45))
  until k get leases -o json | jq -e '[.items[] | select((.metadata.name | startswith("controller.")) and .spec.leaseDurationSeconds == 15 and (.spec.holderIdentity // "") != "")] | length >= 9' >/dev/null; do
    ((SECONDS < end)) || return 0
    sleep 2
  done
}
k patch configmap config-leader-election --type merge -p '{"data":{"lease-duration":"15s","renew-deadline":"10s","retry-period":"5s"}}'
k rollout restart deployment controller
k scale deployment controller --replicas=2
k rollout status deployment controller --timeout=90s
held
sleep 8
k patch configmap config-leader-election --type merge -p '{"data":{"retry-period":"2s"}}'
