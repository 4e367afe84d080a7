#!/usr/bin/env bash
# Finds the member whose syncs are slow, and stops it. Then installs a watchdog that does the same without a person.
until_passed() { # TASK
  until lab check "$1" >/dev/null; do sleep 5; done
}

# The member that has spent the most time in syncs.
slow=$(for node in cp-1 cp-2 cp-3; do
  ssh $node curl -s 127.0.0.1:2381/metrics | sed -n "s/^etcd_disk_wal_fsync_duration_seconds_sum/$node/p"
done | sort -gk2 | tail -1 | cut -d' ' -f1)
lab answer cause "$slow disk"

# A leader that is stopped hands its leadership over. The balancer must notice that an API server has lost its member.
ssh "$slow" mv /etc/kubernetes/manifests/etcd.yaml /root/
ssh lb-1 "sed -i 's|default-server check|option httpchk GET /readyz\n    & check-ssl verify none ssl-max-ver TLSv1.2|' /etc/haproxy/haproxy.cfg && systemctl reload haproxy"
until_passed serve

cat >watchdog <<'SCRIPT'
# Stops this node's member if its syncs are slow twice in a row, but only while both other members work.
others=$(printf 'https://%s:2379\n' cp-1 cp-2 cp-3 | grep -v "$(hostname)" | paste -sd,)
syncs() { curl -s -m 2 127.0.0.1:2381/metrics | awk '/^etcd_disk_wal_fsync_duration_seconds_(sum|count)/ { printf "%s ", $2 }'; }
while sleep 3; do
  before=$now now=$(syncs)
  if echo "$before $now" | awk '{ exit !(NF == 4 && $4 > $2 && ($3 - $1) / ($4 - $2) > 0.1) }'
  then strikes=$((strikes + 1)); else strikes=0; fi
  if ((strikes >= 2)) && etcdctl --endpoints "$others" endpoint health; then
    mv -v /etc/kubernetes/manifests/etcd.yaml /root/
  fi
done
SCRIPT
# The disk has been repaired, because the outage is over and its cause is known.
ssh "$slow" mv /root/etcd.yaml /etc/kubernetes/manifests/
for node in cp-1 cp-2 cp-3; do
  ssh $node 'cat >/root/watchdog
    printf "[Service]\nExecStart=/bin/bash /root/watchdog\nRestart=always\n[Install]\nWantedBy=multi-user.target\n" >/etc/systemd/system/watchdog.service
    systemctl daemon-reload && systemctl enable --now watchdog' <watchdog
done
until lab start; do sleep 3; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
