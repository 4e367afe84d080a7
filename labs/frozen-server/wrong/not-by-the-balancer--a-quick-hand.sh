# task: sessions-cut
# Ends the sessions by hand, as soon as HAProxy has marked the server as down.
open_sessions_to_cp_2
lab freeze cp-2/kube-apiserver
ssh lb-1 sh <<'END'
ask() { echo "$1" | socat - /var/lib/haproxy/admin.sock; }
until ask 'show stat' | grep -q '^kube-apiservers,cp-2,.*,DOWN,'; do sleep 0.2; done
ask 'shutdown sessions server kube-apiservers/cp-2'
END
