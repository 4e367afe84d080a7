# task: sessions-cut
# Ends the hanging sessions by hand after some seconds, instead of letting the balancer end them at once.
open_sessions_to_cp_2
lab freeze cp-2/kube-apiserver
until [[ $(lab check sessions-cut) == *sessions-hang* ]]; do sleep 0.2; done
ssh lb-1 "echo 'shutdown sessions server kube-apiservers/cp-2' | socat - /var/lib/haproxy/admin.sock"
