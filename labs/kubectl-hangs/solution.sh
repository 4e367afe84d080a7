#!/usr/bin/env bash
# Gets in with the kubeconfig for emergencies, rolls the agent back, and gives all agents a small priority level.
until_passed() { # TASK
  until lab check "$1" >/dev/null; do sleep 2; done
}
rescue() { # Priority and Fairness never holds back the user of this kubeconfig.
  ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf "$@"
}

# The user with the most requests at an API server: system:serviceaccount:NAMESPACE:NAME
user=$(rescue get --raw /debug/api_priority_and_fairness/dump_requests?includeRequestDetails=1 |
  grep -o 'system:serviceaccount:[^,]*' | sort | uniq -c | sort -n | tail -1)
IFS=: read -r _ _ namespace agent <<<"$user"
lab answer cause "$agent"

rescue -n "$namespace" rollout undo "daemonset/$agent"
until_passed serve

# The next faulty release may come from any vendor, and overwrites that vendor's FlowSchema. So this one covers all
# agents, and has another name. The lower precedence wins.
kubectl apply -f - <<YAML
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: { name: agents }
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 10
    borrowingLimitPercent: 0
    limitResponse:
      type: Queue
      queuing: { queues: 16, handSize: 4, queueLengthLimit: 50 }
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: limit-agents }
spec:
  matchingPrecedence: 950
  priorityLevelConfiguration: { name: agents }
  rules:
    - subjects:
        - { kind: ServiceAccount, serviceAccount: { name: log-shipper, namespace: logging } }
        - { kind: ServiceAccount, serviceAccount: { name: node-stats, namespace: monitoring } }
        - { kind: ServiceAccount, serviceAccount: { name: pod-scanner, namespace: security } }
      resourceRules:
        - { verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true }
YAML
until_passed no-shortcut

until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
