import { defineLab } from '../../src/grading/index.ts'

export const lab = defineLab({
  id: 'linkerd-two-nodes',
  title: 'Linkerd on two nodes',
  module: 'linkerd',
  minutes: 15,
  topology: { controlPlanes: 1, workers: 2, etcd: 'stacked', balancers: 1 },
  addons: ['linkerd-ha'],
  watch: ['workloads', 'pdbs', 'webhooks'],
  setup: async () => undefined,
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'waiting',
      title: 'How many Pods of Linkerd wait for a node?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'A Pod without a node is Pending.',
          'kubectl -n linkerd get pods -o wide',
          'Count the Pods in the namespace linkerd that have no node.',
        ],
        'wrong-number': [
          'Count the Pods that have no node, in all three components.',
          'kubectl -n linkerd get pods --field-selector spec.nodeName=',
          'Each of the three components needs three nodes, but there are only two. So one Pod of each component is waiting.',
        ],
        'not-a-number': ['lab answer waiting NUMBER'],
        '*': ['lab answer waiting NUMBER'],
      },
    },
    {
      id: 'evictions',
      title: 'How many evictions does the budget of the injector allow now?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'A budget compares how many Pods there should be with how many are healthy.',
          'kubectl -n linkerd get pdb',
          'Look at the column ALLOWED DISRUPTIONS.',
        ],
        'wrong-number': [
          'maxUnavailable says how many Pods may be missing. Is one missing already?',
          'kubectl -n linkerd get pdb linkerd-proxy-injector',
          'Look at the column ALLOWED DISRUPTIONS.',
        ],
        'not-a-number': ['lab answer evictions NUMBER'],
        '*': ['lab answer evictions NUMBER'],
      },
    },
    {
      id: 'blocked-update',
      title: 'Update a component, and watch its Pods for 20 seconds',
      points: 1,
      kind: 'do',
      hints: {
        'no-update': [
          'Any change of the Pod template starts an update. One command starts an update without changing any setting.',
          'kubectl rollout restart',
          'kubectl -n linkerd rollout restart deployment/linkerd-proxy-injector',
        ],
        'not-long-enough': [
          'A new Pod is waiting for a node. Will an old Pod make room for it?',
          'Run kubectl -n linkerd get pods -o wide. Which Pods are new, and may any of the old ones be removed?',
          'Wait until the new Pod has been waiting for 20 seconds.',
        ],
        'went-through': [
          'The update was not blocked, because you had changed something before it.',
          'With as many replicas as nodes, every Pod gets a node. How many replicas were there at the start?',
          'Run kubectl -n linkerd scale deployment linkerd-proxy-injector --replicas=3, then update the injector once more.',
        ],
        '*': [
          'Run kubectl -n linkerd rollout restart deployment/linkerd-proxy-injector, and wait.',
        ],
      },
    },
    {
      id: 'cured',
      title:
        'Repair Linkerd on these two nodes: no Pod Pending, no update blocked, and still highly available',
      points: 2,
      kind: 'do',
      hints: {
        'still-waiting': [
          'Each component has more Pods than there are nodes, and its Pods may not share a node. Which number can you change?',
          'Run one replica less of each component, or add a node. During an installation, the option --controller-replicas sets the number of replicas. Also check with kubectl get nodes that neither worker is cordoned.',
          'kubectl uncordon w-1 w-2; kubectl -n linkerd scale deployment linkerd-identity linkerd-destination linkerd-proxy-injector --replicas=2',
        ],
        'same-node': [
          'No Pod is waiting for a node any more. But what do you lose if a node fails?',
          'Two replicas on one machine fail together. The anti-affinity prevented that.',
          'Restore podAntiAffinity (lab reset does that, too), and run as many replicas as there are nodes.',
        ],
        'one-replica': [
          'A single replica never has to wait for a node, but what takes its place when its node fails?',
          'Two nodes are enough for two replicas, each on its own node.',
          'kubectl -n linkerd scale deployment linkerd-identity linkerd-destination linkerd-proxy-injector --replicas=2',
        ],
        'not-rolled-out': [
          'No Pod is waiting for a node, but not all Pods are ready yet.',
          'Run kubectl -n linkerd rollout status deployment/linkerd-proxy-injector, and the same for the other two Deployments.',
          'Wait, or find out why a Pod is not ready: kubectl -n linkerd describe pod NAME',
        ],
        'no-budget': [
          'A budget is missing. Deleting a budget does not unblock an update, because budgets do not apply to updates.',
          'Budgets limit drains, so each component still needs one.',
          'kubectl -n linkerd create pdb linkerd-proxy-injector --selector=linkerd.io/control-plane-component=proxy-injector --max-unavailable=1',
        ],
        'shared-budget': [
          'One budget covers the Pods of several components together, but a drain has to evict one Pod of each component.',
          'After the first eviction, that budget does not allow a second one. Each component needs its own budget.',
          'Delete the shared budget with kubectl -n linkerd delete pdb NAME. Then run kubectl -n linkerd create pdb linkerd-dst --selector=linkerd.io/control-plane-component=destination --max-unavailable=1, and create similar budgets for identity and proxy-injector.',
        ],
        'two-budgets': [
          'Two budgets cover the same Pods. Which of them decides about an eviction?',
          'Neither budget decides: the API server refuses to evict a Pod that two budgets cover, whatever they allow.',
          'kubectl -n linkerd get pdb shows the budgets. Delete one of the two: kubectl -n linkerd delete pdb NAME',
        ],
        'budget-blocks-all': [
          'A budget allows no eviction, so nodes with its Pods cannot be drained.',
          'As long as one Pod is missing, a budget with maxUnavailable: 1 allows no eviction.',
          'Once no Pod is waiting for a node any more, the budget allows one eviction again.',
        ],
        'budget-allows-too-much': [
          'With this budget, both Pods of a component may be evicted at the same time.',
          'The budget must make sure that one of the two Pods stays.',
          'kubectl -n linkerd patch pdb NAME --type merge -p \'{"spec":{"minAvailable":null,"maxUnavailable":1}}\'',
        ],
        'policy-ignored': [
          'You changed a failurePolicy, so new Pods may start without a proxy. This task does not need that change.',
          'Set failurePolicy back to Fail.',
          'kubectl patch mutatingwebhookconfiguration linkerd-proxy-injector-webhook-config --type=json -p \'[{"op": "replace", "path": "/webhooks/0/failurePolicy", "value": "Fail"}]\'',
        ],
        'update-blocked': [
          'With a Pod on each worker, an old Pod must go before a new one finds a node.',
          'Set strategy.rollingUpdate.maxUnavailable of the Deployment to 1.',
        ],
        'all-at-once': [
          'An update that removes both Pods is an outage. Use the strategy RollingUpdate with maxUnavailable: 1.',
        ],
        'node-cordoned': [
          'kubectl get nodes shows SchedulingDisabled for that node. Run kubectl uncordon with its name.',
        ],
        '*': [
          'kubectl -n linkerd scale deployment linkerd-identity linkerd-destination linkerd-proxy-injector --replicas=2',
        ],
      },
    },
  ],
})
