#!/usr/bin/env bash
# Lists two other components in a replaced ConfigMap, restarts the controller by deleting its Pod, and scales with a patch.
k() { kubectl -n knative-serving "$@"; }
holders() { k get leases -o json | jq -c '[.items[] | select(.metadata.name | startswith("controller.")).spec.holderIdentity // "" | select(. != "")]'; }
until holders | jq -e 'length >= 9' >/dev/null; do sleep 1; done
holder=$(k get leases -o json | jq -r '.items[] | select(.metadata.name | contains(".revision.")).spec.holderIdentity')
pod=${holder%%_*}
lab answer revision-holder "pod/$pod" || true
lab answer held-by-one "$(k get leases --no-headers | grep -c " ${pod}_")" || true
lab answer autoscaler-address "$(k get pods -l app=autoscaler -o jsonpath='{.items[0].status.podIP}')" || true

k get configmap config-leader-election -o json | jq '.data.enabledComponents = "autoscaler,webhook"' | k replace -f -
k delete pod "$pod"
until holders | jq -e --arg old "${pod}_" 'map(select(startswith($old) | not)) | length >= 9' >/dev/null; do sleep 1; done
k rollout status deployment/controller --timeout=90s

k patch deployment controller --type=merge -p '{"spec":{"replicas":2}}'
k wait deployment/controller --for=jsonpath='{.status.readyReplicas}'=2 --timeout=120s
sleep 35 # the task: watch for 30 seconds
holders
