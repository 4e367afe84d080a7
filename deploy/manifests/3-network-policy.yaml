# No traffic to or from any Pod. A lab's own network has no route out of its Pod, so this is a second barrier. The server
# reaches a lab by port-forward, which ends on the Pod's loopback interface and needs no rule.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: halab-deny-all
  namespace: halab
  labels:
    app.kubernetes.io/managed-by: halab
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
