# The incident as an investigation for visitors without a lab. It is written for seed 7.
# The worker fails when the lab becomes ready, so the slow looks come first: the cluster needs about 25 s to react.
looks:
  - ask: What do customers see?
    run: |
      for i in 1 2 3; do curl -s -m 2 http://lb/ || echo 'no answer'; sleep 1; done
  - ask: Is the load balancer running?
    run: |
      ssh lb-1 systemctl is-active haproxy
      ssh lb-1 grep -A 2 "'^listen payments'" /etc/haproxy/haproxy.cfg
  - ask: Is the ledger service running?
    run: ssh w-3 systemctl is-active ledger
  - ask: Are orders still being booked?
    run: |
      for i in 1 2 3; do sleep 3; curl -s -m 1 http://w-3:8090/audit | jq -c '{booked, waiting, twice, lastWriter}'; done
  - ask: Is etcd healthy?
    run: ssh cp-1 etcdctl endpoint health --cluster
  - ask: Which hosts respond to ping?
    run: |
      for node in lb-1 cp-1 w-1 w-2 w-3; do echo "$node: $(ping -c 3 -i 0.2 -W 2 $node | grep 'packet loss')"; done
  - ask: Has anyone released a new version of payments?
    run: kubectl -n shop rollout history statefulset payments
  - ask: Which containers are running on the workers?
    run: |
      for node in w-1 w-2; do echo "== $node"; ssh $node crictl ps 2>&1 | cut -c1-110; done
  - ask: Is the control plane healthy?
    run: kubectl -n kube-system get pods
  - ask: What are the ledger's latest entries?
    run: |
      date -u +'now: %T'
      curl -s -m 3 http://w-3:8090/entries | tail -n 6
  - ask: Are all nodes Ready?
    run: kubectl get nodes
  - ask: Does the payments Service have any endpoints?
    run: kubectl -n shop describe service payments
  - ask: What state is the payments Pod in?
    run: kubectl -n shop get statefulsets; kubectl -n shop get pods -o wide | cut -c1-80
  - ask: What are the latest events in the shop's namespace?
    run: |
      kubectl -n shop get events --sort-by=.metadata.creationTimestamp \
        -o custom-columns=REASON:.reason,OBJECT:.involvedObject.name,MESSAGE:.message | tail -n 8 | cut -c1-110
causes:
  - say: The payments Pod's worker is down, and the StatefulSet won't replace the Pod
    right: true
    why: w-2 doesn't respond to ping or ssh, and its Pod has stopped booking orders. The Pod is stuck in Terminating, because the StatefulSet waits for a kubelet that can't confirm that it has stopped.
  - say: The payments Pod is still running, but is cut off from the control plane
    why: In kubectl, that would look exactly the same. But the Pod would still be booking orders, and the ledger has had no new entries since the outage began.
  - say: The ledger is down, so the payments Pod is failing its readiness probe
    why: The ledger is running and responds to queries. Orders are piling up there because nothing is booking them.
  - say: A bad release has put the payments Pod into a crash loop
    why: The StatefulSet has only one revision, and the Pod has never restarted. Its whole node has stopped responding.
ways:
  - say: Make sure w-2 is powered off, then mark it as out of service
    run: |
      kubectl wait --for=condition=Ready=Unknown node/w-2 --timeout=35s
      lab power-off w-2 || true
      kubectl taint node w-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    watch: 40
    restores: true
    why: The taint let Kubernetes remove the old Pod and start a new one on w-1. Confirming that the machine was off guaranteed that two Pods couldn't book the same orders.
  - say: Drain w-2
    run: |
      kubectl wait --for=condition=Ready=Unknown node/w-2 --timeout=30s
      kubectl drain w-2 --ignore-daemonsets --timeout=10s || true
    watch: 20
    restores: false
    why: The drain timed out, and the page stayed down. Like the StatefulSet, a drain waits for the kubelet to confirm that the Pod has stopped.
  - say: Force-delete the Pod without checking the machine
    run: |
      kubectl wait --for=condition=Ready=Unknown node/w-2 --timeout=35s
      kubectl -n shop delete pod payments-0 --force --grace-period=0
    watch: 25
    restores: true
    why: The page came back, but you were lucky that w-2 really was off. If it had only been cut off from the control plane, the old and new Pods would both have booked the same orders.
