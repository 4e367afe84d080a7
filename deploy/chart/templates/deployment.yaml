{{- if eq .Release.Namespace .Values.labsNamespace }}
{{- fail "The server needs a namespace of its own, because that of the labs allows no traffic. Add --namespace halab-server --create-namespace." }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "halab.metadata" . | nindent 2 }}
spec:
  # The database and the labs' sockets are for one server. Labs continue while it is replaced.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels: {{- include "halab.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "halab.labels" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ .Release.Name | quote }}
      # For a Service named halab, Kubernetes would set variables that begin with HALAB_.
      enableServiceLinks: false
      # The relay to the labs outlives the command that starts it. This gives the Pod a PID 1 that reaps such processes.
      shareProcessNamespace: true
      securityContext:
        {{- range $field := list "runAsUser" "runAsGroup" "fsGroup" }}
        {{- $id := index $.Values $field }}
        {{- if not (kindIs "invalid" $id) }}
        {{ $field }}: {{ int64 $id }}
        {{- end }}
        {{- end }}
        runAsNonRoot: true
        # Otherwise each start would make the server's private files readable by their group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: server
          image: {{ required "Set image to the server image, which `halab cluster image --server` builds." .Values.image | quote }}
          imagePullPolicy: {{ .Values.imagePullPolicy }}
          args:
            - serve
            - --engine=pods
            - --port=4321
            {{- if .Values.publicOrigin }}
            - {{ print "--host=" .Values.listenAddress | quote }}
            {{- end }}
          env:
            - name: HALAB_NAMESPACE
              value: {{ .Values.labsNamespace | quote }}
            # With both folders on the volume, the next Pod finds the labs again. A socket's path must be short.
            - name: HALAB_STATE
              value: /data/state
            - name: HALAB_RUNTIME
              value: /data/run
            - name: HALAB_CACHE
              value: /tmp/cache
            {{- with .Values.publicOrigin }}
            - name: HALAB_PUBLIC_ORIGIN
              value: {{ quote . }}
            {{- end }}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: http
              containerPort: 4321
          # There is no readiness probe, because no other replica could take the requests of a busy server.
          startupProbe:
            {{- include "halab.probe" . | nindent 12 }}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            {{- include "halab.probe" . | nindent 12 }}
            periodSeconds: 20
            failureThreshold: 6
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: {{ .Values.persistence.existingClaim | default .Release.Name | quote }}
        - name: tmp
          emptyDir: {}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
