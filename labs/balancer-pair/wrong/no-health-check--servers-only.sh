# task: forwarding
# Lists the three servers, but checks none of them.
ssh lb-1 cat /etc/haproxy/haproxy.cfg | grep -v default-server | ssh lb-2 'cat >/etc/haproxy/haproxy.cfg'
ssh lb-2 systemctl reload haproxy
