#!/usr/bin/env bash
# Finds the API server with most of the connections, lets all clients connect again, and sends new ones to the emptiest.
ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock" | cut -d, -f2,5 | grep '^cp-' |
  sort -t, -k2 -nr | tee connections
lab answer where "$(head -1 connections | cut -d, -f1)"

# A reload would leave the open connections where they are.
ssh lb-1 "sed -i 's/balance roundrobin/balance leastconn/' /etc/haproxy/haproxy.cfg && systemctl restart haproxy"

until lab start; do sleep 2; done
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
