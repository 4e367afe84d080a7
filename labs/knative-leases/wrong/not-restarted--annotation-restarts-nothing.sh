#!/usr/bin/env bash
# task: old-patch
# Sets the key, but puts restartedAt on the Deployment instead of its Pod template: the old controller keeps running, with its nine leases.
k() { kubectl -n knative-serving "$@"; }
k patch configmap config-leader-election --type merge -p '{"data":{"enabledComponents":"webhook"}}'
k annotate deployment controller --overwrite "kubectl.kubernetes.io/restartedAt=$(date -u +%FT%TZ)"
k rollout status deployment controller --timeout=30s
k get leases
