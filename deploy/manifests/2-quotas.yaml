# How many labs can exist at the same time, including paused ones. The server reads this quota, and queues learners while
# it is used up. It limits only the number of Pods, because all labs have the size that their template gives them.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: halab-labs
  namespace: halab
  labels:
    app.kubernetes.io/managed-by: halab
spec:
  # Pods without activeDeadlineSeconds. A lab has its deadline on its Job, where it can be raised.
  scopes: [NotTerminating]
  hard:
    pods: '30'
---
# The short-lived Pods of `halab cluster check`. They have a quota of their own, so that they never take a lab's place.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: halab-probes
  namespace: halab
  labels:
    app.kubernetes.io/managed-by: halab
spec:
  scopes: [Terminating]
  hard:
    pods: '8'
