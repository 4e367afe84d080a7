{{- if .Values.publicOrigin }}
apiVersion: v1
kind: Service
metadata: {{- include "halab.metadata" . | nindent 2 }}
spec:
  selector: {{- include "halab.selector" . | nindent 4 }}
  ports:
    - name: http
      port: 80
      targetPort: http
{{- end }}
