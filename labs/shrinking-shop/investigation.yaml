# The incident as an investigation for visitors without a lab. It is written for seed 7.
looks:
  - ask: What do customers see on each page?
    run: |
      for page in catalog cart checkout; do curl -s -m 3 -o /dev/null -w "$page %{http_code}\n" http://lb/$page; done
  - ask: Are all nodes Ready?
    run: kubectl get nodes
  - ask: What state are the shop's Pods in?
    run: kubectl -n shop get pods
  - ask: Which backends does the load balancer consider healthy?
    run: |
      ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock | cut -d, -f1,2,18" | grep -v END
  - ask: Has anyone released a new version of the shop?
    run: kubectl -n shop rollout history deployment
  - ask: What warnings are there in the shop's namespace?
    run: |
      kubectl -n shop get events --field-selector type=Warning --sort-by=.metadata.creationTimestamp \
        -o custom-columns=REASON:.reason,MESSAGE:.message | tail -n 8 | cut -c1-110
  - ask: Is any node under memory or disk pressure?
    run: |
      kubectl get nodes -o json | jq -r '.items[]
        | [.metadata.name, (.status.conditions[] | "\(.type)=\(.status)")] | join("  ")'
  - ask: What else is deployed in the cluster?
    run: |
      kubectl get deployments -A -o \
        custom-columns='NAMESPACE:.metadata.namespace,NAME:.metadata.name,READY:.status.readyReplicas,MEMORY:..requests.memory'
  - ask: Is the control plane healthy?
    run: kubectl -n kube-system get pods
  - ask: What kinds of events has the shop had?
    run: |
      kubectl -n shop get events --no-headers -o custom-columns=REASON:.reason | sort | uniq -c | sort -nr
  - ask: Does the shop have a quota or a disruption budget?
    run: kubectl -n shop get resourcequotas,limitranges,poddisruptionbudgets
  - ask: How much of each worker is allocated?
    run: |
      for node in w-1 w-2; do echo "== $node"; kubectl describe node $node | grep -A 5 '^Allocated resources'; done
  - ask: Which priority classes exist?
    run: kubectl get priorityclasses
  - ask: What happened to the shop's previous Pods?
    run: |
      kubectl get events -A -o json | jq -r '
        (.items | map({key: (.involvedObject.uid // ""), value: .involvedObject.name}) | from_entries) as $name
        | .items | map(select(.reason == "Preempted")) | sort_by(.eventTime)[]
        | "\($name[.message | split(" ")[3]]) preempted \(.involvedObject.name)"'
causes:
  - say: A worker ran out of memory, and its kubelet evicted the shop's Pods
    why: No node reports memory pressure, and the shop's events show preemptions, not evictions. The workers are only full in terms of requests.
  - say: A new release of the shop requests more memory than the workers have
    why: Each of the shop's Deployments has only one revision. The same Pods fit until another team deployed its own.
  - say: Another team's new Pods outranked the shop's, and the scheduler preempted them
    right: true
    why: The large newsletter Pods got the new default priority class, which the shop's older Pods didn't have. The events show them preempting shop Pods, whose replacements then preempted the rest.
  - say: A quota in the shop's namespace is keeping its Pods from being replaced
    why: The namespace has no quota. The replacement Pods exist, but they are Pending because neither worker has enough unallocated memory.
ways:
  - say: Scale the marketing team's Deployment down to two replicas
    run: |
      kubectl -n marketing scale deployment newsletter --replicas=2
    watch: 25
    restores: true
    why: That freed enough capacity for the shop's Pending Pods, which started right away. The shop still needs a higher priority class, or this can happen again.
  - say: Delete the new priority classes
    run: |
      kubectl delete priorityclass standard urgent
    watch: 20
    restores: false
    why: Nothing changed. Existing Pods keep the priority they were created with, and the workers are still full.
  - say: Remove the memory request from the Pods that are Pending
    run: |
      part=$(kubectl -n shop get pods --field-selector status.phase=Pending -o jsonpath='{.items[0].metadata.labels.app}')
      kubectl -n shop set resources deployment $part --requests=memory=0
    watch: 25
    restores: false
    why: The page came back, but only because the scheduler no longer knows how much memory those Pods need. Under real load, the worker would run out of memory, so this doesn't count as a fix.
