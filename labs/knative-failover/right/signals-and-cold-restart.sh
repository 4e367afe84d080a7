#!/usr/bin/env bash
# Sends SIGTERM to the process and keeps its Pod, crashes it first with crictl, restarts the controllers by scaling to zero,
# creates a Knative Service with another name, and takes the times from the leases' acquireTime.
k() { kubectl -n knative-serving "$@"; }
leases() { k get leases -o json | jq '[.items[] | select(.metadata.name | startswith("controller.")) | .spec + {name: .metadata.name} | .holderIdentity //= ""]'; }
replicas() { k patch deployment controller -p "{\"spec\":{\"replicas\":$1}}"; }
ready() { until k get pods -l app=controller -o json | jq -e --argjson n "$1" '.items | length == $n and all(.status.containerStatuses[0].ready)' >/dev/null; do sleep 1; done; }
taken() { until leases | jq -e --argjson old "$1" 'length >= 9 and all(.holderIdentity | . != "" and (IN($old[]) | not))' >/dev/null; do sleep 1; done; }
leader() {
  pod=$(leases | jq -r '.[] | select(.name | contains(".service.")).holderIdentity | split("_")[0]')
  ids=$(leases | jq -c --arg p "${pod}_" 'map(.holderIdentity | select(startswith($p)))')
}
last() { date -d "$(leases | jq -r 'map(.acquireTime) | max')" +%s.%N; }

replicas 2; ready 2; taken '[]'; leader
lab term "pod/knative-serving/$pod"
taken "$ids"; ready 2; leader

node=$(k get pod "$pod" -o jsonpath='{.spec.nodeName}')
sandbox=$(ssh "$node" crictl pods -q --name "$pod" --state ready)
container=$(ssh "$node" crictl ps -q --pod "$sandbox")
ssh "$node" crictl stop --timeout 0 "$container"; at=$(date +%s.%N)
taken "$ids"; slow=$(jq -n "$(last) - $at")

k get configmap config-leader-election -o json |
  jq '.data += {"retry-period": "2s", "renew-deadline": "10s", "lease-duration": "15s"}' | k replace -f -
ids=$(leases | jq -c 'map(.holderIdentity)')
replicas 0; ready 0
replicas 1; taken "$ids"
replicas 2; ready 2; leader
service=$(kubectl create -f ~/hello.yaml --dry-run=client -o json | jq '.metadata.name = "greeter"')
lab kill "pod/knative-serving/$pod"; at=$(date +%s.%N)
kubectl create -f - <<<"$service"
taken "$ids"; fast=$(jq -n "$(last) - $at")
until [ -n "$(kubectl get revisions -A -l serving.knative.dev/service=greeter -o name)" ]; do sleep 1; done
lab answer saved-seconds "$(jq -n "($slow - $fast) * 10 | round / 10")" || true
