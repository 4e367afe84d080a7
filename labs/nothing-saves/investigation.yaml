# The incident as an investigation for visitors without a lab. It is written for seed 7.
# The worker hangs when the lab becomes ready, so the slow looks come first: the Leases need time to go stale.
looks:
  - ask: What do customers see?
    run: |
      for i in 1 2 3 4 5 6; do curl -s -m 1 http://lb/ || echo 'no answer'; done
  - ask: How long do a read and a write take?
    run: |
      TIMEFORMAT='%1R s'
      time kubectl get namespace default -o name
      time timeout 13 kubectl annotate --overwrite namespace default test=$RANDOM
  - ask: Is etcd healthy?
    run: ssh cp-1 etcdctl endpoint health --cluster
  - ask: Can I log in to the workers?
    run: |
      for node in w-1 w-2; do timeout 5 ssh -n $node hostname || echo "$node: no answer"; done
  - ask: Do the API servers report that they are ready?
    run: |
      for node in cp-1 cp-2 cp-3; do echo $node $(curl -sk -m 3 https://$node:6443/readyz); done
  - ask: Does each shop Pod respond when I query it directly?
    run: |
      for ip in $(kubectl -n shop get pods -o jsonpath='{.items[*].status.podIP}'); do
        echo $ip $(ssh cp-1 curl -s -m 4 $ip:8080 || echo 'no answer')
      done
  - ask: Which backends does the load balancer consider healthy?
    run: |
      ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock | cut -d, -f1,2,18" | grep -v END
  - ask: Has anyone released a new version of the shop?
    run: kubectl -n shop rollout history deployment shop
  - ask: Are there any etcd alarms?
    run: |
      ssh cp-1 etcdctl alarm list | grep . || echo 'no alarms'
  - ask: Which admission webhooks are registered?
    run: |
      kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o json | jq '.items[]
        | {name: .metadata.name} + (.webhooks[] | {service: .clientConfig.service.name,
            failurePolicy, timeoutSeconds, operations: .rules[0].operations, resources: .rules[0].resources})'
  - ask: Are all nodes Ready?
    run: kubectl get nodes
  - ask: Where are the application Pods running?
    run: |
      kubectl get pods -A -o wide --field-selector metadata.namespace!=kube-system | cut -c1-105
  - ask: What warnings is an API server logging?
    run: |
      ssh cp-1 'crictl logs --tail 200 $(crictl ps -q --name kube-apiserver)' 2>&1 |
        grep '^[WE][0-9]' | cut -d']' -f2- | cut -c1-100 | sort | uniq -c | sort -nr | head -n 6
  - ask: When were the Leases last renewed?
    run: |
      date -u +'now: %FT%TZ'
      kubectl get leases -A -o custom-columns=NAME:.metadata.name,RENEWED:.spec.renewTime | grep -v ^apiserver
causes:
  - say: etcd has run out of space and is rejecting every write
    why: All three members are healthy, and there are no alarms. The test write wasn't rejected either. It succeeded after a long wait.
  - say: Every write is waiting for a webhook whose Pods are on a hung worker
    right: true
    why: The webhook matches every resource, both of its Pods are on the unresponsive w-2, and a write takes as long as its timeout. Leases can't be renewed, so no controller is left to mark w-2 as NotReady.
  - say: A bad release of the shop is making one of its two Pods hang
    why: The shop has only one revision, and the whole of w-2 is unresponsive, not just one Pod. A bad release also wouldn't slow down API writes.
  - say: The load balancer is sending traffic to a control plane node that is down
    why: All three API servers are ready, and reads through the load balancer are fast. One shop Pod times out even when you bypass the load balancer.
ways:
  - say: Limit the webhook to Pods, and exclude kube-system and its own namespace
    run: |
      kubectl patch validatingwebhookconfiguration steward-main --type=json -p '[
        {"op": "replace", "path": "/webhooks/0/rules", "value": [
          {"operations": ["CREATE", "UPDATE"], "apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}]},
        {"op": "replace", "path": "/webhooks/0/namespaceSelector", "value": {"matchExpressions": [
          {"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system", "steward"]}]}}]'
      kubectl wait --for=condition=Ready=Unknown node/w-2 --timeout=40s || kubectl get nodes
    watch: 35
    restores: true
    why: Changes to a webhook's configuration don't go through the webhook, so the patch worked right away. The control plane could then mark w-2 as NotReady, take its Pod out of the Service, and replace the webhook's Pods.
  - say: Scale up the webhook so that it gets Pods on the healthy worker
    run: |
      kubectl -n steward scale deployment steward --replicas=4 --request-timeout=30s
      kubectl -n steward get pods
    watch: 30
    restores: false
    why: No new Pods appeared. The controller manager has to create them, and it can't hold on to its Lease while every write waits for the webhook.
  - say: Restart the shop's Deployment
    run: |
      kubectl -n shop rollout restart deployment shop --request-timeout=30s
      kubectl -n shop get pods
    watch: 30
    restores: false
    why: The API eventually accepted the change, but no controller manager was active to roll it out. Customers' requests kept going to the Pod on the hung worker.
