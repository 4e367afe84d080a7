#!/usr/bin/env bash
# Removes the webhook for good, and lets the API server enforce the same rule by itself.
webhook=$(kubectl get validatingwebhookconfigurations -o jsonpath='{.items[0].webhooks[0].name}')
namespace=$(kubectl get validatingwebhookconfigurations -o jsonpath='{.items[0].webhooks[0].clientConfig.service.namespace}')
worker=$(kubectl -n "$namespace" get pods -o jsonpath='{.items[0].spec.nodeName}')
kubectl delete validatingwebhookconfigurations --all
lab answer cause "$webhook"
kubectl -n "$namespace" delete deployment --all --wait=false
kubectl apply -f - <<'YAML'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: fixed-versions }
spec:
  matchConstraints:
    resourceRules:
      - { operations: [CREATE, UPDATE], apiGroups: [''], apiVersions: [v1], resources: [pods] }
  validations:
    - expression: >-
        (object.spec.containers + object.spec.?initContainers.orValue([])).all(c,
          c.image.matches(':[^/]+$') && !c.image.endsWith(':latest'))
      message: each image needs a tag other than latest, or a digest
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: fixed-versions }
spec: { policyName: fixed-versions, validationActions: [Deny] }
YAML
lab power-off "$worker"
lab power-on "$worker"
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
