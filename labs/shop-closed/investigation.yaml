# The incident as an investigation for visitors without a lab. It is written for seed 7.
looks:
  - ask: What do customers see?
    run: curl -s -m 5 http://lb/
  - ask: What state are the shop's Pods in?
    run: kubectl -n shop get pods -o wide | cut -c1-88
  - ask: Which backends does the load balancer consider healthy?
    run: |
      ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock | cut -d, -f1,2,18" | grep -v END
  - ask: Has anyone released a new version of the shop?
    run: kubectl -n shop rollout history deployment shop
  - ask: How is the shop's Service configured?
    run: kubectl -n shop describe service shop
  - ask: Are all nodes Ready?
    run: kubectl get nodes
  - ask: Is etcd healthy?
    run: ssh cp-1 etcdctl endpoint health --cluster
  - ask: Does each shop Pod respond when I query it directly?
    run: |
      for ip in $(kubectl -n shop get pods -o jsonpath='{.items[*].status.podIP}'); do
        echo $ip $(ssh cp-1 curl -s -m 2 $ip:8080 || echo 'no answer')
      done
  - ask: Is the kubelet running on the workers?
    run: |
      for node in w-1 w-2; do echo $node $(ssh $node systemctl is-active kubelet); done
  - ask: What conditions do the shop's Pods have?
    run: |
      kubectl -n shop get pods -o json | jq -r '.items[]
        | .metadata.name, (.status.conditions[] | "  \(.type): \(.status)")'
  - ask: What is a worker's kubelet logging?
    run: ssh w-1 journalctl -u kubelet -n 6 -o cat | fold -s -w 110
  - ask: Has the API server's certificate expired?
    run: |
      date -u
      ssh cp-1 openssl x509 -noout -dates -in /etc/kubernetes/pki/apiserver.crt
  - ask: Can the workers reach the API through the load balancer?
    run: |
      for node in w-1 w-2; do echo $node $(ssh $node curl -sk -m 3 https://lb:6443/readyz || echo 'no answer'); done
  - ask: Which API address does each kubelet use?
    run: |
      for node in cp-1 w-1 w-2; do echo $node $(ssh $node cat /etc/kubernetes/kubelet.conf | grep -o 'https://[^" ]*'); done
causes:
  - say: The shop's Pods have hung and are failing their readiness probes
    why: Both Pods respond when you query them directly, and ContainersReady is still True. The control plane set Ready to False because their nodes went silent.
  - say: A firewall rule on the load balancer is blocking the workers from the API
    why: That would cause the same outage, but both workers can reach the API on port 6443. Their kubelets are using a different port.
  - say: The API server's certificate has expired, so the kubelets reject it
    why: The certificate is still valid. The kubelet's log shows that it can't even open a connection.
  - say: The workers' kubelets are trying to reach the API on the wrong port
    right: true
    why: Their kubeconfig says 8443, but the API responds on 6443. Without heartbeats, the control plane marked both workers and their healthy Pods as not ready, which left the Service with no endpoints.
ways:
  - say: Correct the port in kubelet.conf, and restart the kubelets
    run: |
      for node in w-1 w-2; do
        ssh $node 'sed -i s/lb:8443/lb:6443/ /etc/kubernetes/kubelet.conf && systemctl restart kubelet'
      done
    watch: 30
    restores: true
    why: The kubelets reconnected and reported their Pods as ready, so the Service got its endpoints back. The Pods had been running the whole time.
  - say: Reboot both workers
    run: |
      for node in w-1 w-2; do
        lab power-off $node
        lab power-on $node
      done
    watch: 25
    restores: false
    why: The reboot stopped the shop's healthy Pods, and the kubelets can't start them again without the API. The shop is still down, and now there are no running Pods to fall back on.
  - say: Force-delete the shop's Pods so that they are recreated
    run: |
      kubectl -n shop delete pods --all --force --grace-period=0
      sleep 3
      kubectl -n shop get pods
    watch: 20
    restores: false
    why: The replacements stayed Pending, because neither worker is Ready. The cluster also no longer has any record of the two Pods that still worked.
