# shellcheck disable=SC2034 # The attempts use the variables.
rescue() {
  kubectl --as rescue --as-group system:masters "$@"
}
agent=$(rescue get flowschemas -o jsonpath='{.items[?(@.spec.priorityLevelConfiguration.name=="global-default")].metadata.name}' |
  tr ' ' '\n' | grep -vx global-default)
namespace=$(rescue get flowschema "$agent" -o jsonpath='{..serviceAccount.namespace}')
send_away() { # LEVEL NAMESPACE…
  rescue apply -f - <<YAML
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: mine }
spec:
  matchingPrecedence: 950
  priorityLevelConfiguration: { name: $1 }
  rules:
    - subjects:
$(printf "        - { kind: Group, group: { name: 'system:serviceaccounts:%s' } }\n" "${@:2}")
      resourceRules:
        - { verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true }
YAML
}
start_test() {
  until lab start; do sleep 2; done
}
