apiVersion: v1
kind: ServiceAccount
metadata: {{- include "halab.metadata" . | nindent 2 }}
---
# The server's only rights: the Role that `halab cluster install` has created in the namespace of the labs.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ printf "%s.%s" .Release.Name .Release.Namespace | quote }}
  namespace: {{ .Values.labsNamespace | quote }}
  labels: {{- include "halab.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: halab-server
subjects:
  - kind: ServiceAccount
    name: {{ .Release.Name | quote }}
    namespace: {{ .Release.Namespace | quote }}
