#!/usr/bin/env bash
# Gets in by impersonation, and withdraws the agent's permissions. Then the agents' namespaces get a level without queues.
rescue=(kubectl --as rescue --as-group system:masters)
agent=$("${rescue[@]}" get --raw /metrics | grep '^apiserver_flowcontrol_current_inqueue_requests' |
  sort -k2 -n | tail -1 | cut -d'"' -f2)
"${rescue[@]}" delete clusterrolebinding "$agent"
lab answer cause "daemonset.apps/$agent"
until lab check serve >/dev/null; do sleep 2; done

kubectl apply -f - <<YAML
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: { name: agents }
spec:
  type: Limited
  limited: { nominalConcurrencyShares: 20, limitResponse: { type: Reject } }
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: agents }
spec:
  matchingPrecedence: 500
  priorityLevelConfiguration: { name: agents }
  distinguisherMethod: { type: ByUser }
  rules:
    - subjects:
        - { kind: Group, group: { name: 'system:serviceaccounts:logging' } }
        - { kind: Group, group: { name: 'system:serviceaccounts:monitoring' } }
        - { kind: Group, group: { name: 'system:serviceaccounts:security' } }
      resourceRules:
        - { verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true }
YAML
kubectl apply -f ~/manifests/"$agent".yaml
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
