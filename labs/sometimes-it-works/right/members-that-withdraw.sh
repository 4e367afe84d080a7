#!/usr/bin/env bash
# Leaves the leader and the API servers as they are. Routes through the load balancer's machine, and restarts a member
# that has lost its leader: it then accepts no clients until it has a leader again.
cat >watch-leader <<'SCRIPT'
has_leader() { curl -s -m 2 http://127.0.0.1:2381/metrics | grep -q '^etcd_server_has_leader 1'; }
while true; do
  until has_leader; do sleep 1; done
  # An ordinary election is over before the third look.
  while has_leader || { sleep 2 && has_leader; } || { sleep 2 && has_leader; }; do sleep 1; done
  systemctl restart etcd
done
SCRIPT
cat >watch-leader.service <<'UNIT'
[Service]
ExecStart=/bin/sh /root/watch-leader

[Install]
WantedBy=multi-user.target
UNIT

ends=()
while [ "${#ends[@]}" = 0 ]; do
  for pair in '31 32' '31 33' '32 33'; do
    read -r a b <<<"$pair"
    ssh "172.30.0.$a" ping -c 5 -i 0.2 -W 2 "172.30.0.$b" | grep ' 0% packet loss' || ends=("172.30.0.$a" "172.30.0.$b")
  done
done
ssh "${ends[0]}" ip route add "${ends[1]}" via 172.30.0.8
ssh "${ends[1]}" ip route add "${ends[0]}" via 172.30.0.8
lab answer cause "between ${ends[1]} and ${ends[0]}"

for member in etcd-1 etcd-2 etcd-3; do
  scp watch-leader "$member:/root/"
  scp watch-leader.service "$member:/etc/systemd/system/"
  ssh "$member" 'systemctl daemon-reload && systemctl enable --now watch-leader'
done
until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
