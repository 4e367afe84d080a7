# The namespace in which labs run. Nothing else should run in it.
apiVersion: v1
kind: Namespace
metadata:
  name: halab
  labels:
    # `halab cluster uninstall` deletes only objects with this label.
    app.kubernetes.io/managed-by: halab
    # A lab creates namespaces and mounts file systems, which the runtime's default seccomp and AppArmor profiles forbid.
    # Only the level privileged lets a Pod turn them off. docs/cluster.md has two variants for the level baseline.
    pod-security.kubernetes.io/enforce: privileged
