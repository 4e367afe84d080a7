# The server image, from `halab cluster image --server`. Required, because no image is published.
image: ''
imagePullPolicy: IfNotPresent
imagePullSecrets: []

# The namespace in which `halab cluster install` has been run. The server must have another one.
labsNamespace: halab

# The address that learners type, such as https://course.example.org. The server answers only under this name, and
# expects a proxy with TLS in front. If it is empty, there is no Service, and only `kubectl port-forward` reaches the server.
publicOrigin: ''

# The address on which the server listens if publicOrigin is set. In a cluster with IPv6, use '::'.
listenAddress: 0.0.0.0

service:
  # Some load balancers take their settings from here, such as the path of their health check: /healthz.
  annotations: {}

ingress:
  # The host is that of publicOrigin. The controller must pass on WebSockets, and must not buffer responses.
  enabled: false
  className: ''
  annotations: {}
  # The Secret with the certificate. If it is empty, the controller uses its default certificate.
  tlsSecret: ''

# The volume for results, recorded labs, and the sockets of running labs. SQLite and Unix sockets need a file system on
# a block device, not NFS or SMB.
persistence:
  size: 10Gi
  # If it is null, the cluster's default class is used.
  storageClass: null
  # A claim of your own, which `helm uninstall` does not delete.
  existingClaim: ''

# The server's user and group, and the group that gets its volume. With null, the field is left out, so that a cluster
# that assigns these itself, as OpenShift does, can do so.
runAsUser: 1000
runAsGroup: 1000
fsGroup: 1000

# For the server and its relay to the labs. There is no CPU limit, because throttling would delay the terminals.
resources:
  requests:
    cpu: 250m
    memory: 512Mi
  limits:
    memory: 2Gi

# Further variables, as in a Pod: [{ name: HALAB_IDLE_MINUTES, value: '30' }]
env: []
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
