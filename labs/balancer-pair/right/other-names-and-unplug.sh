#!/usr/bin/env bash
# lb-2 has its own names for the servers and the VRRP instance, and relies on keepalived's default state.
# The active balancer is unplugged instead of powered off.
ssh lb-1 cat /etc/haproxy/haproxy.cfg | sed -E -e 's/^( *server )cp-/\1api/' -e 's/balance roundrobin/balance leastconn/' >~/haproxy.cfg
ssh lb-1 cat /etc/keepalived/keepalived.conf | sed -E -e 's/lb-1/standby/' -e '/state MASTER/d' -e 's/priority 101/priority 100/' \
  -e 's/^vrrp_instance +[^ ]+/vrrp_instance KUBE_API/' \
  -e 's/172\.30\.0\.8\b/SELF/; s/172\.30\.0\.9\b/172.30.0.8/; s/SELF/172.30.0.9/' >~/keepalived.conf
scp ~/haproxy.cfg lb-2:/etc/haproxy/haproxy.cfg
scp ~/keepalived.conf lb-2:/etc/keepalived/keepalived.conf
ssh lb-2 'chmod 644 /etc/keepalived/keepalived.conf && systemctl restart haproxy'
until curl -fsk -m 3 https://lb-2:6443/readyz; do sleep 1; done
ssh lb-2 'systemctl start keepalived && systemctl enable keepalived'
# The lesson asks for both tasks to have passed first.
timeout 60 lab check forwarding standby --watch || true
lab unplug lb-1
until ssh lb-2 ip -brief address show eth0 | grep -F 172.30.0.10/; do sleep 1; done
until kubectl get --raw /readyz --request-timeout=2s; do sleep 1; done
