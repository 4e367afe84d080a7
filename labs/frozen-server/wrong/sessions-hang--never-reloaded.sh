# task: sessions-cut
# Adds the right option to the configuration, but does not reload HAProxy.
ssh lb-1 "sed -i '/default-server/s/\$/ on-marked-down shutdown-sessions/' /etc/haproxy/haproxy.cfg"
open_sessions_to_cp_2
lab freeze cp-2/kube-apiserver
