# task: sessions-cut
# The balancer marks the server as down sooner, but keeps its sessions open.
ssh lb-1 "sed -i 's/inter 500ms fastinter 250ms/inter 200ms fastinter 100ms/' /etc/haproxy/haproxy.cfg"
ssh lb-1 systemctl reload haproxy
open_sessions_to_cp_2
lab freeze cp-2/kube-apiserver
