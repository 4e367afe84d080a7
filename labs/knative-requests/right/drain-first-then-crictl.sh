#!/usr/bin/env bash
# Drains first, with a scaled Deployment and minAvailable: 1, and starts report from zero meanwhile. Then crashes both
# activators with crictl, because either may hold the request.
k() { kubectl -n knative-serving "$@"; }
node=$(k get pods -l app=activator -o jsonpath='{.items[0].spec.nodeName}')
k scale deployment activator --replicas=2
k patch pdb activator-pdb --type merge -p '{"spec":{"minAvailable":1}}'
k wait pdb activator-pdb --for=jsonpath='{.status.disruptionsAllowed}'=1 --timeout=120s
kubectl cordon "$node"
curl -sS http://cp-1/report &
kubectl drain "$node" --ignore-daemonsets --timeout=180s
wait
until lab check drained >/dev/null && lab check from-zero >/dev/null; do sleep 1; done

other=$(k get pods -l app=activator -o jsonpath='{.items[0].spec.nodeName}')
mapfile -t containers < <(ssh "$other" crictl ps -q --name activator)
curl -sS http://cp-1/report &
kubectl wait deployment report-00001-deployment --for=jsonpath='{.spec.replicas}'=1 --timeout=60s
ssh "$other" crictl stop --timeout 0 "${containers[@]}"
wait
