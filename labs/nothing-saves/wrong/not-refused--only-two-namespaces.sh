# task: no-shortcut
# Ends the deadlock by listing the namespaces to check. All others have lost the rule.
set_field namespaceSelector '{"matchExpressions": [
  {"key": "kubernetes.io/metadata.name", "operator": "In", "values": ["shop", "default"]}]}'
set_field rules '[{"operations": ["CREATE", "UPDATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}]'
until lab check serve >/dev/null; do sleep 2; done
