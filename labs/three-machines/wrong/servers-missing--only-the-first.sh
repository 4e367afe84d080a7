#!/usr/bin/env bash
# task: balancer
# Lists only the machine on which kubeadm init will run.
ssh lb-1 'cat >>/etc/haproxy/haproxy.cfg && systemctl enable --now haproxy' <<'END'
frontend api
    bind :6443
    default_backend api-servers

backend api-servers
    balance roundrobin
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 1s fall 2 rise 1 on-marked-down shutdown-sessions
    server cp-1 cp-1:6443
END
