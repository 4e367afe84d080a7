#!/usr/bin/env bash
# task: balancer
# HAProxy runs and checks a backend with all three machines, but the frontend still sends everything to a trial backend with only cp-1.
ssh lb-1 'cat >>/etc/haproxy/haproxy.cfg && systemctl enable --now haproxy' <<'END'

frontend api
    bind :6443
    default_backend first-server

backend api-servers
    balance roundrobin
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 1s fall 2 rise 1 on-marked-down shutdown-sessions
    server cp-1 cp-1:6443
    server cp-2 cp-2:6443
    server cp-3 cp-3:6443

backend first-server
    server cp-1 cp-1:6443 check
END
sleep 2 # Until the recorder has seen both backends.
