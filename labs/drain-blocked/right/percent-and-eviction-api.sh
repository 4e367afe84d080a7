#!/usr/bin/env bash
# tasks: wanted budget drained
# Sets minAvailable to 60%, and drains by hand: sets spec.unschedulable and posts an Eviction for each Pod, without kubectl drain.
lab answer wanted 3 || true
kubectl rollout status deployment/web --timeout=20s
kubectl patch pdb web --type=merge -p '{"spec":{"minAvailable":"60%"}}'
kubectl wait pdb/web --for=jsonpath='{.status.disruptionsAllowed}'=1 --timeout=20s
worker=$(kubectl get pods -l app=web -o json | jq -r '.items[-1].spec.nodeName')
kubectl patch node "$worker" -p '{"spec":{"unschedulable":true}}'
sleep 2
kubectl get pods -A --field-selector "spec.nodeName=$worker" -o json |
  jq -r '.items[].metadata | select(any(.ownerReferences[]?; .kind == "DaemonSet" or .kind == "Node") | not) | "\(.namespace) \(.name)"' |
  while read -r ns pod; do
    for _ in $(seq 8); do
      jq -n --arg ns "$ns" --arg p "$pod" '{apiVersion:"policy/v1",kind:"Eviction",metadata:{namespace:$ns,name:$p}}' |
        kubectl create --raw "/api/v1/namespaces/$ns/pods/$pod/eviction" -f - && break
      sleep 2
    done
  done
kubectl rollout status deployment/web --timeout=30s || true
