# The incident as an investigation for visitors without a lab. It is written for seed 7.
looks:
  - ask: What do the CI runners see?
    run: |
      token=$(kubectl -n ci create token runner)
      call() { curl -sfk -m 5 -o /dev/null -H "Authorization: Bearer $token" https://lb:6443/api; }
      for i in $(seq 12); do call && echo ok || echo failed; done
  - ask: Are all nodes Ready?
    run: kubectl get nodes
  - ask: Are the control plane Pods running?
    run: kubectl -n kube-system get pods
  - ask: Do the API servers report that they are ready?
    run: |
      for node in cp-1 cp-2 cp-3; do echo $node $(curl -sk -m 3 https://$node:6443/readyz); done
  - ask: What status codes does a runner get from each API server?
    run: |
      token=$(kubectl -n ci create token runner)
      for node in cp-1 cp-2 cp-3; do
        echo $node $(for i in $(seq 12); do
          curl -sk -m 5 -o /dev/null -w '%{http_code} ' -H "Authorization: Bearer $token" https://$node:6443/api
        done)
      done
  - ask: Is etcd healthy?
    run: ssh cp-1 etcdctl endpoint health --cluster
  - ask: Do my own requests fail too?
    run: |
      for i in $(seq 9); do kubectl get namespace ci -o name --request-timeout=5s || echo failed; done
  - ask: What do the load balancer's statistics show?
    run: |
      ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock" |
        awk -F, '$2 ~ /^cp-/ { print $2, $18, "open connections:", $5 }'
  - ask: Do all API servers use the same key to verify tokens?
    run: |
      for node in cp-1 cp-2 cp-3; do echo $node $(ssh $node sha256sum /etc/kubernetes/pki/sa.pub); done
  - ask: What limits apply to the runners' requests?
    run: |
      kubectl get prioritylevelconfiguration ci -o json | jq .spec
  - ask: How is the load balancer configured?
    run: |
      ssh lb-1 cat /etc/haproxy/haproxy.cfg | sed -n '/^frontend/,$p' | grep -v '^ *#' | fold -s -w 110
  - ask: Is the network to the API servers OK?
    run: |
      for node in cp-1 cp-2 cp-3; do
        echo "lb-1 to $node: $(ssh lb-1 ping -c 5 -i 0.2 -W 2 $node | grep 'packet loss')"
      done
  - ask: How many runner requests is each API server handling?
    run: |
      for node in cp-1 cp-2 cp-3; do
        kubectl --server https://$node:6443 get --raw /debug/api_priority_and_fairness/dump_priority_levels |
          awk -F', *' -v node=$node '$1 == "ci" { print node, "executing:", $6, "rejected:", $8 }'
      done
  - ask: Has there been any maintenance recently?
    run: |
      ssh lb-1 journalctl -u haproxy | grep maintenance | tail -n 12 | cut -c1-110
causes:
  - say: One API server has the wrong key and is rejecting the runners' tokens
    why: All three servers have the same key. The failing requests get 429 Too Many Requests, not 401 Unauthorized.
  - say: Most runners are connected to one API server, which is throttling them
    right: true
    why: After the servers were taken out of rotation one by one, cp-3 was left with most of the long-lived connections and cp-2 with almost none. Only cp-3 is at its limit and returning 429.
  - say: The runners are sending more requests than the three API servers can handle
    why: The cluster as a whole has plenty of capacity. cp-3 is at its limit, while cp-2 is handling almost no runner requests.
  - say: One API server keeps crashing, and the load balancer is slow to notice
    why: All three servers are ready, and your own requests always succeed. The runners' failed requests get a proper response, with status 429.
ways:
  - say: Switch HAProxy to leastconn, and restart it
    run: |
      ssh lb-1 "sed -i 's/balance roundrobin/balance leastconn/' /etc/haproxy/haproxy.cfg && systemctl restart haproxy"
    watch: 30
    restores: true
    why: The restart closed every connection, and the runners spread out evenly as they reconnected. With leastconn, the next rolling restart won't overload one server either.
  - say: Restart the API server on cp-3
    run: |
      lab kill cp-3/kube-apiserver
    watch: 30
    restores: false
    why: That only moved the problem. Round robin split cp-3's runners evenly between the other two servers, which overloaded cp-1 because it was already busy.
  - say: Switch HAProxy to leastconn, and reload it to avoid dropping connections
    run: |
      ssh lb-1 "sed -i 's/balance roundrobin/balance leastconn/' /etc/haproxy/haproxy.cfg && systemctl reload haproxy"
    watch: 20
    restores: false
    why: The new algorithm applies only to new connections, and a reload keeps the existing ones open. The runners stayed where they were, and their requests kept failing.
