#!/usr/bin/env bash
# A backend with other names and http-check rules, as in kubeadm's notes, and a restart instead of a reload.
# The server is lost by unplugging cp-1.
ssh lb-1 'sed -i -e "/^backend/,\$d" -e "s/default_backend .*/default_backend control-plane/" /etc/haproxy/haproxy.cfg'
{
  printf '%s\n' 'backend control-plane' '    balance leastconn' '    timeout check 1s' '    option httpchk' \
    '    http-check connect ssl' '    http-check send meth GET uri /readyz' '    http-check expect status 200'
  for i in 1 2 3; do
    echo "    server api$i 172.30.0.1$i:6443 check verify none inter 400ms fall 2 rise 2 on-marked-down shutdown-sessions"
  done
} | ssh lb-1 'cat >>/etc/haproxy/haproxy.cfg'
ssh lb-1 'haproxy -c -f /etc/haproxy/haproxy.cfg && systemctl restart haproxy'
stat() { ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock"; }
write() { until kubectl label --overwrite --request-timeout=3s namespace default "seen=$(date +%s)"; do sleep 1; done; }
until [ "$(stat | grep -c ',api[123],.*,UP,.*L7OK')" = 3 ]; do sleep 1; done
for _ in {1..8}; do write; sleep 0.5; done
lab unplug cp-1
until stat | grep ',api1,.*,DOWN,' >/dev/null; do sleep 1; done
for _ in {1..8}; do write; sleep 0.5; done
