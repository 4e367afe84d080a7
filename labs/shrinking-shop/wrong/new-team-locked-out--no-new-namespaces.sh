# task: never-again
# A quota keeps urgent Pods out of each existing namespace. A new namespace would have none, so they are all refused.
stop_newcomer
for each in analytics marketing research; do
  kubectl -n $each create -f - <<'YAML'
apiVersion: v1
kind: ResourceQuota
metadata: { name: nothing-urgent }
spec:
  hard: { pods: 0 }
  scopeSelector:
    matchExpressions: [{ scopeName: PriorityClass, operator: In, values: [urgent] }]
YAML
done
kubectl create -f - <<'YAML'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: no-new-teams }
spec:
  matchConstraints:
    resourceRules:
      - { operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [namespaces] }
  validations: [{ expression: 'false' }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: no-new-teams }
spec: { policyName: no-new-teams, validationActions: [Deny] }
YAML
start_test
while [[ $(lab check never-again) == *test-running* ]]; do sleep 2; done
