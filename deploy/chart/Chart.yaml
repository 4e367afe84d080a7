apiVersion: v2
name: halab
description: The server of halab, a course in Kubernetes high availability. Its labs run as Pods in the same cluster.
type: application
version: 0.1.0
appVersion: 0.1.0
