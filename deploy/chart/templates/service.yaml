{{- if .Values.publicOrigin }}
apiVersion: v1
kind: Service
metadata:
  {{- include "halab.metadata" . | nindent 2 }}
  {{- with (.Values.service).annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector: {{- include "halab.selector" . | nindent 4 }}
  ports:
    - name: http
      port: 80
      targetPort: http
{{- end }}
