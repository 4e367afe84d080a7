#!/usr/bin/env bash
# Budgets first and with minAvailable: 2, anti-affinity with matchExpressions, updates with 34 % and no surge,
# an update by a new variable, and poweroff on a worker that has a Pod of web.
k() { kubectl -n linkerd "$@"; }
settled() {
  k rollout status deployment/linkerd-"$1" --timeout=180s
  until k get pods -l linkerd.io/control-plane-component="$1" -o json | jq -e '.items | length == 3' >/dev/null; do sleep 1; done
}
for c in proxy-injector destination identity; do
  selector="{ matchExpressions: [{ key: linkerd.io/control-plane-component, operator: In, values: [$c] }] }"
  k apply -f - <<END
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: keep-two-$c }
spec: { minAvailable: 2, selector: $selector }
END
  k patch deployment linkerd-$c --type=merge -p "
spec:
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 0, maxUnavailable: 34% } }
  template:
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: $selector }]"
  k scale deployment linkerd-$c --replicas=3
done
for c in proxy-injector destination identity; do settled $c; done
kubectl get mutatingwebhookconfigurations,validatingwebhookconfigurations -o json |
  jq '.items |= map(select(.metadata.name | startswith("linkerd-")) | .webhooks[].failurePolicy = "Fail")' | kubectl replace -f -
k set env deployment/linkerd-proxy-injector RELEASE=2
settled proxy-injector

pods=$(kubectl -n shop get pods -o json)
old=$(jq -c '[.items[].metadata.name]' <<<"$pods")
worker=$(jq -r '[.items[] | select(.metadata.name | startswith("web-")).spec.nodeName] | min' <<<"$pods")
timeout 20 ssh "$worker" poweroff || true
until kubectl -n shop get pods -o json | jq -e --argjson old "$old" 'any(.items[]; (.metadata.name | IN($old[]) | not)
  and any(.spec.initContainers[]?; .name == "linkerd-proxy") and any(.status.conditions[]?; .type == "Ready" and .status == "True"))' >/dev/null; do sleep 2; done
