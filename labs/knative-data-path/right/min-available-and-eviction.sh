#!/usr/bin/env bash
# Scales the activator to two with a patch, gives the budgets whole numbers for minAvailable instead of maxUnavailable,
# and loses the webhook's Pod through the Eviction API.
k() { kubectl -n knative-serving "$@"; }
ready() { until k get pods -l app="$1" -o json | jq -e --argjson n "$2" '[.items[] | select(.metadata.deletionTimestamp == null and .status.containerStatuses[0].ready)] | length == $n' >/dev/null; do sleep 1; done; }
allowed() { k wait pdb/"$1"-pdb --for=jsonpath='{.status.disruptionsAllowed}'=1 --timeout=90s; }
k patch hpa activator --type=json -p '[{"op": "add", "path": "/spec/minReplicas", "value": 3}]'
k patch hpa webhook --type=json -p '[{"op": "add", "path": "/spec/minReplicas", "value": 2}]'
ready activator 3; ready webhook 2
k rollout status deployment/activator --timeout=60s

k patch deployment activator -p '{"spec":{"replicas":2}}'
k wait deployment/activator --for=jsonpath='{.spec.replicas}'=3 --timeout=90s
k rollout status deployment/activator --timeout=90s; ready activator 3

k patch pdb activator-pdb --type=merge -p '{"spec":{"minAvailable":2}}'
k patch pdb webhook-pdb --type=merge -p '{"spec":{"minAvailable":1}}'
allowed activator; allowed webhook
# Activators need the autoscaler to be Ready, so prefer a worker without it.
node=$(k get pods -o json | jq -r 'def on($app): [.items[] | select(.metadata.labels.app == $app and .metadata.deletionTimestamp == null).spec.nodeName];
  (on("activator") - on("autoscaler"))[-1] // on("activator")[-1]')
kubectl cordon "$node"
kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout=240s
ready activator 3
kubectl uncordon "$node"

k patch deployment webhook -p '{"spec":{"replicas":0}}'
until [ -z "$(k get pods -l app=webhook -o name)" ]; do k delete pods -l app=webhook --now --ignore-not-found; done
out=$(kubectl create -f ~/hello.yaml 2>&1 || true); echo "$out"
lab answer refused-by "$(grep -oP -m 1 'failed calling webhook "\K[^"]+' <<<"$out")" || true

k patch deployment webhook -p '{"spec":{"replicas":2}}'
ready webhook 2
until kubectl apply -f ~/hello.yaml; do sleep 1; done
allowed webhook
pod=$(k get pods -l app=webhook -o jsonpath='{.items[-1:].metadata.name}')
jq -n --arg pod "$pod" '{apiVersion: "policy/v1", kind: "Eviction", metadata: {name: $pod, namespace: "knative-serving"}}' |
  kubectl create --raw "/api/v1/namespaces/knative-serving/pods/$pod/eviction" -f -
ready webhook 2
