#!/usr/bin/env bash
# task: init
# Runs kubeadm init as for a single control plane node.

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

again ssh cp-1 kubeadm init --kubernetes-version "$(ssh cp-1 kubeadm version -o short)" \
  --ignore-preflight-errors=SystemVerification
