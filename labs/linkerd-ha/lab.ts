import { type SetupContext, defineLab } from '../../src/grading/index.ts'

export const lab = defineLab({
  id: 'linkerd-ha',
  title: 'Linkerd: from one replica to three',
  module: 'linkerd',
  minutes: 32,
  topology: { controlPlanes: 1, workers: 3, etcd: 'stacked', balancers: 1 },
  // A lost worker is noticed after 20 s instead of 50 s, so that the learner does not have to wait so long.
  timers: { nodeMonitorGraceSeconds: 20 },
  addons: ['linkerd'],
  watch: ['workloads', 'pdbs', 'webhooks'],
  setup,
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'three-apart',
      title: 'Run three replicas of each of the three components, no two on one node',
      points: 2,
      kind: 'do',
      hints: {
        'too-few-replicas': [
          'Three Deployments in the namespace linkerd make up the control plane. How many Pods does each of them have?',
          'spec.replicas must be 3 in linkerd-identity, linkerd-destination and linkerd-proxy-injector.',
          'The patch in the lesson sets the replicas, the strategy and the affinity of all three Deployments.',
        ],
        'no-anti-affinity': [
          'On which nodes are the Pods? What would keep the scheduler from putting two of them on the same node?',
          'Add a required podAntiAffinity with topologyKey kubernetes.io/hostname to the Pod template of each Deployment.',
          'The labelSelector of the rule must match linkerd.io/control-plane-component: identity, destination or proxy-injector.',
        ],
        'too-few-nodes': [
          'Three replicas that may not share a node need three nodes. How many nodes accept Pods?',
          'Run kubectl get nodes. Is one of the nodes cordoned, or not Ready?',
          'Run kubectl uncordon NODE if the node is cordoned, or lab power-on NODE if it is off.',
        ],
        'old-pod-stays': [
          'The new Pods wait for a node, and the old Pods stay until the new ones are ready. Which Pods could go first?',
          'With maxUnavailable 25%, no old Pod may be removed first, because a quarter of three, rounded down, is zero.',
          'Set spec.strategy.rollingUpdate.maxUnavailable to 1 in all three Deployments.',
        ],
        'not-available-yet': [
          'The new Pods are still starting.',
          'kubectl -n linkerd get pods -o wide shows which Pods are not ready, and on which nodes they are.',
          'Run kubectl -n linkerd rollout status deployment/linkerd-identity, and the same for the other two Deployments.',
        ],
        'deployment-missing': [
          'A Deployment of the control plane was deleted.',
          'lab reset starts the lab again from the beginning.',
        ],
        '*': [
          'The patch in the lesson sets the replicas, the strategy and the affinity of all three Deployments.',
        ],
      },
    },
    {
      id: 'budgets',
      title: 'Allow only one Pod of each component to be evicted at a time',
      points: 1,
      kind: 'do',
      hints: {
        'no-budget': [
          'What would keep several drains from evicting all three Pods of a component?',
          'Each component needs a PodDisruptionBudget that selects its Pods.',
          'Run kubectl -n linkerd create pdb linkerd-dst --selector=linkerd.io/control-plane-component=destination --max-unavailable=1, and create similar budgets for identity and proxy-injector.',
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
        'too-few-pods': [
          'The budget counts fewer than three healthy Pods.',
          'First run three replicas of each component, as the first task asks. The budgets come after that.',
          'kubectl -n linkerd get pdb shows how many disruptions are allowed.',
        ],
        'budget-blocks-all': [
          'There are three Pods, and the budget does not let any of them be missing. Which one could a drain evict?',
          'A budget that allows no eviction blocks every drain, even a necessary one.',
          'Set maxUnavailable: 1 instead of minAvailable: 3.',
        ],
        'budget-allows-too-much': [
          'With this budget, two of the three Pods may be evicted at the same time.',
          'The budget must make sure that two of the three Pods stay.',
          'Set maxUnavailable: 1 in the budget.',
        ],
        'not-counted-yet': [
          'Wait: the disruption controller evaluates a new budget within a second or two.',
        ],
        '*': [
          'Create a budget with maxUnavailable: 1 for each of identity, destination and proxy-injector.',
        ],
      },
    },
    {
      id: 'fail-closed',
      title: 'Make the API server refuse objects that Linkerd cannot check',
      points: 1,
      kind: 'do',
      hints: {
        'policy-ignored': [
          'What does the API server do with a new Pod if no injector answers? The webhook configuration decides that.',
          'The field is failurePolicy, in one mutating and two validating webhook configurations.',
          'List them with kubectl get mutatingwebhookconfigurations,validatingwebhookconfigurations, and patch /webhooks/0/failurePolicy to Fail in each.',
        ],
        'webhook-deleted': [
          'A webhook configuration was deleted, so the API server does not call that webhook and refuses nothing.',
          'lab reset starts the lab again from the beginning.',
        ],
        'namespace-exempt': [
          'The API server no longer calls the injector for Pods in the namespace shop.',
          'Look at the labels of the namespace, and at namespaceSelector and objectSelector of the webhook.',
          'Remove the label that exempts the namespace: kubectl label namespace shop config.linkerd.io/admission-webhooks-',
        ],
        '*': ['Patch /webhooks/0/failurePolicy to Fail in all three webhook configurations.'],
      },
    },
    {
      id: 'updated',
      title: 'Complete an update of the injector while it is running on all three nodes',
      points: 1,
      kind: 'do',
      hints: {
        'not-three-yet': [
          'The injector must be running on three nodes before you update it.',
          'Do the first task before this one.',
          'kubectl -n linkerd get pods -o wide',
        ],
        'no-update': [
          'Any change of the Pod template starts an update. One command starts an update without changing any setting.',
          'kubectl rollout restart',
          'kubectl -n linkerd rollout restart deployment/linkerd-proxy-injector',
        ],
        'taken-down': [
          'While no injector is ready, new Pods are refused or get no proxy. Can the injector Pods be replaced one by one?',
          'The Deployment replaces them one by one if it may remove an old Pod first.',
          'Set spec.strategy.rollingUpdate.maxUnavailable to 1, wait for three ready Pods, then run: kubectl -n linkerd rollout restart deployment/linkerd-proxy-injector',
        ],
        'too-few-nodes': [
          'Three Pods that may not share a node need three nodes. How many nodes accept Pods?',
          'Run kubectl get nodes. Is one of the nodes cordoned, or not Ready?',
          'Run kubectl uncordon NODE if the node is cordoned, or lab power-on NODE if it is off.',
        ],
        'update-stuck': [
          'The new Pod needs a node, but each node already has an old Pod. Which Pod has to go first?',
          'With maxUnavailable 25%, no old Pod may be removed first, because a quarter of three, rounded down, is zero.',
          'Set spec.strategy.rollingUpdate.maxUnavailable of linkerd-proxy-injector to 1.',
        ],
        '*': ['kubectl -n linkerd rollout restart deployment/linkerd-proxy-injector'],
      },
    },
    {
      id: 'node-lost',
      title: 'Power off a worker with an injector, and check that a new Pod of web gets its proxy',
      points: 2,
      kind: 'do',
      hints: {
        'nothing-lost': [
          'To see whether Linkerd is highly available, take a node away from it.',
          'Every worker runs an injector now. Power off one of the workers.',
          'Run lab power-off w-3, and leave w-3 off.',
        ],
        'no-injector-there': [
          'The worker that you powered off had no ready injector, so no injector was lost.',
          'kubectl -n linkerd get pods -o wide shows which workers have an injector.',
          'Run lab power-on NODE, wait until the injector on that worker is ready, and power the worker off again.',
        ],
        'failure-ignored': [
          'With the failurePolicy Ignore, Pods are created even if no injector answers. So a new Pod proves nothing.',
          'First do the task in which the API server refuses objects that Linkerd cannot check.',
          'Run lab power-on NODE, set failurePolicy to Fail, and power the node off again.',
        ],
        'pod-without-proxy': [
          'A Pod was created without a proxy while the node was off.',
          'Does the webhook configuration say failurePolicy: Ignore, or does a label exempt the namespace shop?',
          'Power the node on, set failurePolicy to Fail, delete that Pod, and power the node off again.',
        ],
        'no-injector-left': [
          'Why is no new Pod created? Look at kubectl -n shop get events',
          'The only injector was on the machine that is off now. Kubernetes waits five minutes before it replaces that Pod.',
          'Run lab power-on NODE, run three replicas of the injector on three nodes, and power off one of the nodes again.',
        ],
        'no-new-pod': [
          'The cluster notices the loss after 20 s. 10 s later, it replaces the Pods of web that were on the lost node.',
          'You can also create a new Pod yourself: scale web up.',
          'Run kubectl -n shop scale deployment web --replicas=4. Until the loss is noticed, one in three calls to the injector may hang for ten seconds, but controllers try again.',
        ],
        'back-too-soon': [
          'The worker was on again before a new Pod was created.',
          'Leave the worker off until a new Pod of web is running.',
          'Run lab power-off w-3, and wait for half a minute.',
        ],
        '*': ['Run lab power-off w-3, and leave w-3 off until a new Pod of web is running.'],
      },
    },
  ],
})

/** Installs an application whose namespace requests proxies, and waits for its Pods. */
async function setup({ apply, exec }: SetupContext): Promise<void> {
  await apply('shop.yaml')
  const wait = ['rollout', 'status', 'deployment/web', '--timeout=60s']
  await exec('workstation', ['kubectl', '-n', 'shop', ...wait])
}
