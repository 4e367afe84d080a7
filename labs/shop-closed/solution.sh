#!/usr/bin/env bash
# Serves the customers, repairs the kubelets' path, and then lets the load balancer decide which Pods get requests.
until_passed() { # TASK
  until lab check "$1" >/dev/null; do sleep 2; done
}

# Follows the kubelets' connection to the API, corrects the mistake on it, and prints the file that had the mistake.
repair() {
  if ssh w-1 grep -q lb:8443 /etc/kubernetes/kubelet.conf; then
    for worker in w-1 w-2; do
      ssh "$worker" 'sed -i s/lb:8443/lb:6443/ /etc/kubernetes/kubelet.conf && systemctl restart kubelet'
    done
    echo /etc/kubernetes/kubelet.conf
  elif ssh lb-1 'nft list ruleset | grep -q /28'; then
    ssh lb-1 'sed -i s,/28,/24, /etc/nftables.conf && nft -f /etc/nftables.conf'
    echo /etc/nftables.conf
  else
    ssh lb-1 'sed -i s,/28,/24, /etc/haproxy/haproxy.cfg && systemctl reload haproxy'
    echo /etc/haproxy/haproxy.cfg
  fi
}

# The Pods are marked as not ready, but they answer. So the Service may use them.
kubectl -n shop patch service shop -p '{"spec":{"publishNotReadyAddresses":true}}'
until_passed serve
lab answer cause "$(repair)"
until_passed repair

# A silent worker keeps its Pods, so that its kubelet does not stop them when it returns.
kubectl -n shop patch deployment shop -p '{"spec":{"template":{"spec":{"tolerations":[
  {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}]}}}}'
# The third Pod of cluster DNS goes to cp-1.
kubectl -n kube-system scale deployment coredns --replicas=3
kubectl -n shop rollout status deployment shop --timeout=90s

# The Service ignores readiness now. So each worker's port leads only to its own Pod, and HAProxy checks both ports.
kubectl -n shop patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'
ssh lb-1 'sed -i "s/server via-cp-1 .*/server w-1 w-1:30080\n    server w-2 w-2:30080/" /etc/haproxy/haproxy.cfg && systemctl reload haproxy'
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
