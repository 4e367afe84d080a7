/** The cluster's manifests. The learner finds them in `~/manifests`, so they have no comments that explain the incident. */
import type { Incident } from './draw.ts'
import { TOLERATION_SECONDS } from './limits.ts'

export const POLICY_IMAGE = 'halab.dev/policy'
export const SHOP_NODE_PORT = 30080

/** One Pod on each worker. */
export const SHOP = `apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop, namespace: shop }
spec:
  replicas: 2
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      terminationGracePeriodSeconds: 2
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: shop } }
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - { key: node-role.kubernetes.io/control-plane, operator: DoesNotExist }
      containers:
        - name: shop
          image: halab.dev/web:1
          readinessProbe:
            httpGet: { path: /readyz, port: 8080 }
            periodSeconds: 1
            timeoutSeconds: 3
---
apiVersion: v1
kind: Service
metadata: { name: shop, namespace: shop }
spec:
  type: NodePort
  selector: { app: shop }
  ports:
    - { port: 80, targetPort: 8080, nodePort: ${SHOP_NODE_PORT} }
`

/** The webhook's Pods and Service. They need the Secret `tls`. */
export const serverOf = ({ name }: Incident): string => `apiVersion: v1
kind: Namespace
metadata: { name: ${name} }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
  namespace: ${name}
  annotations: { kubernetes.io/change-cause: 'install ${name} 1' }
spec:
  replicas: 2
  selector:
    matchLabels: { app: ${name} }
  template:
    metadata:
      labels: { app: ${name} }
    spec:
      terminationGracePeriodSeconds: 2
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${TOLERATION_SECONDS}
      containers:
        - name: server
          image: ${POLICY_IMAGE}:1
          readinessProbe:
            tcpSocket: { port: 8443 }
            periodSeconds: 1
          volumeMounts:
            - { name: tls, mountPath: /etc/tls, readOnly: true }
      volumes:
        - name: tls
          secret: { secretName: tls }
---
apiVersion: v1
kind: Service
metadata: { name: ${name}, namespace: ${name} }
spec:
  selector: { app: ${name} }
  ports:
    - { port: 443, targetPort: 8443 }
`

/** Sends every write of the cluster to the webhook. `caBundle` is its certificate in base64. */
export const configurationOf = (incident: Incident, caBundle: string): string =>
  `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: ${incident.configuration} }
webhooks:
  - name: ${incident.webhook}
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: ${incident.failurePolicy}
    timeoutSeconds: 10
    rules:
      - operations: [CREATE, UPDATE]
        apiGroups: ['*']
        apiVersions: ['*']
        resources: ['*/*']
    clientConfig:
      service: { namespace: ${incident.name}, name: ${incident.name} }
      caBundle: ${caBundle}
`
