#!/usr/bin/env bash
# tasks: balancer init
# HAProxy gets one listen section with IP addresses and other server names, and kubeadm installs kube-proxy in a separate phase.
{
  printf '\nlisten kubernetes\n    bind 0.0.0.0:6443\n    mode tcp\n    balance leastconn\n    option httpchk\n    http-check send meth GET uri /readyz\n    http-check expect status 200\n'
  lab nodes --json | jq -r '.[] | select(.name | test("^cp-")) | "    server master\(.name[3:]) \(.address):6443 check check-ssl verify none inter 1s fall 2 rise 1 on-marked-down shutdown-sessions"'
} | ssh lb-1 'cat >>/etc/haproxy/haproxy.cfg && systemctl enable haproxy && systemctl restart haproxy'
version=$(ssh cp-1 kubeadm version -o short)
# shellcheck disable=SC2087 # The workstation fills in the version.
ssh cp-1 'cat >cluster.yaml' <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: training
kubernetesVersion: $version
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
init='kubeadm init --config cluster.yaml --upload-certs --skip-phases=addon/kube-proxy --ignore-preflight-errors=SystemVerification'
ssh cp-1 "$init" || ssh cp-1 "kubeadm reset -f; $init"
proxy='kubeadm init phase addon kube-proxy --config cluster.yaml'
ssh cp-1 "$proxy" || { sleep 3; ssh cp-1 "$proxy"; }
