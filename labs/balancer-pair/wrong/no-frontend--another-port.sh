# task: forwarding
# Has the right backend, but listens on a port that no client uses.
ssh lb-1 cat /etc/haproxy/haproxy.cfg | sed '/bind/s/6443/8443/' | ssh lb-2 'cat >/etc/haproxy/haproxy.cfg'
ssh lb-2 systemctl restart haproxy
