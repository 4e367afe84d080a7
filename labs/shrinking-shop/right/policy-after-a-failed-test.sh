# tasks: serve never-again
# Leaves the newcomer the Pods that fit, fails a first test, and then refuses the class urgent in all namespaces.
# Prints the namespace and the name of the Deployment outside the shop whose Pods request the most memory.
largest() {
  kubectl get deployments -A -o json | jq -r '
    .items | map(select(.metadata.namespace != "shop"))
    | max_by(.spec.template.spec.containers[0].resources.requests.memory
      | capture("(?<n>[0-9]+)(?<unit>.)") | (.n | tonumber) * (if .unit == "G" then 1024 else 1 end))
    | "\(.metadata.namespace) \(.metadata.name)"'
}
read -r team app < <(largest)
kubectl -n "$team" scale deployment "$app" --replicas=2
until lab start; do sleep 1; done
until { lab check never-again --json || true; } | jq -e '.tasks[0].code == "shop-shrank"' >/dev/null; do sleep 1; done
kubectl create -f - <<'YAML'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: nothing-urgent }
spec:
  matchConstraints:
    resourceRules:
      - { operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods] }
  validations:
    - { expression: "object.spec.?priorityClassName.orValue('') != 'urgent'" }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: nothing-urgent }
spec: { policyName: nothing-urgent, validationActions: [Deny] }
YAML
until lab start; do sleep 1; done
while [[ $(lab check never-again) == *test-running* ]]; do sleep 2; done
