{{- if .Values.ingress.enabled }}
{{- $_ := required "An Ingress needs publicOrigin, such as https://course.example.org." .Values.publicOrigin }}
{{- $host := include "halab.host" . | splitList ":" | first }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "halab.metadata" . | nindent 2 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote $host }}]
      {{- with .Values.ingress.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ .Release.Name | quote }}
                port:
                  name: http
{{- end }}
