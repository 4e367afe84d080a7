# All that halab's server may do in the cluster. The Helm chart binds its own ServiceAccount to this Role.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: halab-server
  namespace: halab
  labels:
    app.kubernetes.io/managed-by: halab
rules:
  # Each lab is a Job. The server raises its deadline regularly, so labs end by themselves if the server is gone.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [create, get, list, watch, patch, delete]
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, list, watch]
  # The only way into a lab. A port-forward over a WebSocket needs both verbs.
  - apiGroups: ['']
    resources: [pods/portforward]
    verbs: [get, create]
  - apiGroups: ['']
    resources: [podtemplates, resourcequotas]
    verbs: [get]
  # Events say why a Pod does not start.
  - apiGroups: ['']
    resources: [events]
    verbs: [list]
---
# For a server outside the cluster that should not use a person's credentials.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: halab-server
  namespace: halab
  labels:
    app.kubernetes.io/managed-by: halab
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: halab-server
  namespace: halab
  labels:
    app.kubernetes.io/managed-by: halab
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: halab-server
subjects:
  - kind: ServiceAccount
    name: halab-server
    namespace: halab
