# Steps that the wrong attempts of this lab share.

repair_balancers() {
  local servers config node
  servers='    server cp-1 172.30.0.11:6443\n    server cp-2 172.30.0.12:6443\n    server cp-3 172.30.0.13:6443'
  config=$(ssh lb-1 cat /etc/haproxy/haproxy.cfg | sed "s/^ *server cp-.*/$servers/")
  for node in lb-1 lb-2; do
    ssh $node 'cat >/etc/haproxy/haproxy.cfg && systemctl reload haproxy' <<<"$config"
  done
  ssh lb-2 systemctl enable --now keepalived
}

# Starts a game, and waits until task $1 no longer reports that the game is running.
play_game() {
  until lab start 3; do sleep 1; done
  while [[ $(lab check "$1" --json) == *'"playing"'* ]]; do sleep 2; done
}
