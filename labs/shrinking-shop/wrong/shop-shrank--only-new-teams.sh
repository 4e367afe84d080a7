# task: never-again
# Refuses the class urgent only in new namespaces. The existing teams can still preempt the shop.
stop_newcomer
kubectl create -f - <<'YAML'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: nothing-urgent }
spec:
  matchConstraints:
    resourceRules:
      - { operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods] }
  validations:
    - expression: >-
        request.namespace in ['analytics', 'marketing', 'research'] ||
        object.spec.?priorityClassName.orValue('') != 'urgent'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: nothing-urgent }
spec: { policyName: nothing-urgent, validationActions: [Deny] }
YAML
start_test
while [[ $(lab check never-again) == *test-running* ]]; do sleep 2; done
