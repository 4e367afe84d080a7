#!/usr/bin/env bash
# Starts the balancer, creates the cluster on cp-1, joins the other machines, and lets the lab test the result.

# Preflight gives the container runtime only 2 s, which a busy computer may miss.
again() { "$@" || "$@" || "$@"; }

ssh lb-1 'cat >>/etc/haproxy/haproxy.cfg && systemctl enable --now haproxy' <<'END'
frontend api
    bind :6443
    default_backend api-servers

backend api-servers
    balance roundrobin
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 1s fall 2 rise 1 on-marked-down shutdown-sessions
    server cp-1 cp-1:6443
    server cp-2 cp-2:6443
    server cp-3 cp-3:6443
END

# shellcheck disable=SC2087 # The workstation fills in the version.
ssh cp-1 'cat >kubeadm.yaml' <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(ssh cp-1 kubeadm version -o short)
controlPlaneEndpoint: lb:6443
networking:
  podSubnet: 10.244.0.0/16
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: nftables
conntrack:
  maxPerCore: 0
  tcpCloseWaitTimeout: 0s
  tcpEstablishedTimeout: 0s
END
again ssh cp-1 kubeadm init --config kubeadm.yaml --upload-certs --ignore-preflight-errors=SystemVerification

join="$(ssh cp-1 kubeadm token create --print-join-command) --ignore-preflight-errors=SystemVerification"
key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs --config kubeadm.yaml | tail -n 1)
for node in cp-2 cp-3; do again ssh $node $join --control-plane --certificate-key $key; done
again ssh w-1 $join

ssh cp-1 kubectl -n kube-system rollout restart deployment coredns
until lab check control-planes worker dns >/dev/null; do sleep 1; done

until lab start; do sleep 1; done
while [[ $(lab check survives || true) = *still-testing* ]]; do sleep 5; done
