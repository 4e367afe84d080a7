{{/* Labels by which the Deployment and the Service find the server's Pod. */}}
{{- define "halab.selector" -}}
app.kubernetes.io/name: halab-server
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "halab.labels" -}}
{{ include "halab.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The metadata of an object in the server's namespace. All of them have the name of the release. */}}
{{- define "halab.metadata" -}}
name: {{ .Release.Name | quote }}
namespace: {{ .Release.Namespace | quote }}
labels: {{- include "halab.labels" . | nindent 2 }}
{{- end }}

{{/* The Host header that the server accepts, with the port if the origin has one. */}}
{{- define "halab.host" -}}
{{ trimPrefix "https://" .Values.publicOrigin }}
{{- end }}

{{/* The handler of the server's probes. */}}
{{- define "halab.probe" -}}
{{- if .Values.publicOrigin -}}
httpGet:
  path: /healthz
  port: http
{{- else -}}
# The server listens only on the Pod's loopback interface, which the kubelet cannot reach.
exec:
  command:
    - bash
    - -c
    - 'exec 3<>/dev/tcp/127.0.0.1/4321 && printf "GET /healthz HTTP/1.0\r\n\r\n" >&3 && read -r _ status _ <&3 && [ "$status" = 200 ]'
{{- end }}
timeoutSeconds: 10
{{- end }}
