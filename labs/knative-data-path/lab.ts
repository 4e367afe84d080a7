import { type SetupContext, defineLab } from '../../src/grading/index.ts'

/**
 * A Knative Service with an image from `dev.local`, because Knative does not try to resolve the digests of such images.
 * The lab has no registry that Knative could ask.
 */
const HELLO = `apiVersion: serving.knative.dev/v1
kind: Service
metadata:
  name: hello
spec:
  template:
    spec:
      containers:
        - image: dev.local/hello:1
`
const SET_MIN = (name: string, min: number) =>
  `kubectl -n knative-serving patch hpa ${name} -p '{"spec":{"minReplicas":${min}}}'`
const BUDGET = (name: string) =>
  `kubectl -n knative-serving patch pdb ${name}-pdb --type merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'`
const DRAIN_ANOTHER =
  'drain a worker that now runs an activator (see kubectl -n knative-serving get pods -o wide): kubectl drain NODE --ignore-daemonsets --delete-emptydir-data'
const NO_AUTOSCALER = [
  'The activator’s HPA is gone, so nothing enforces a minimum replica count: kubectl -n knative-serving get hpa',
  'You need an HPA with a minimum of three.',
  'kubectl -n knative-serving autoscale deployment activator --min=3 --max=20',
]

export const lab = defineLab({
  id: 'knative-data-path',
  title: "Knative's activator and webhook",
  module: 'knative',
  minutes: 30,
  topology: { controlPlanes: 1, workers: 3, etcd: 'stacked', balancers: 1 },
  addons: ['knative'],
  watch: ['workloads', 'pdbs', 'webhooks', 'autoscalers'],
  setup: ({ writeFile }: SetupContext) => writeFile('workstation', 'hello.yaml', HELLO),
  engines: ['namespaces', 'kind'],
  classDebriefing: { onTheWay: ['budget-blocks', 'none-lost'] },
  tasks: [
    {
      id: 'three-activators',
      title: 'Run three Ready activators, with an HPA minimum of three',
      points: 1,
      kind: 'do',
      hints: {
        'min-too-low': [
          'Which object decides how many activators there are? kubectl -n knative-serving get hpa',
          'An HPA keeps a Deployment between minReplicas and maxReplicas.',
          SET_MIN('activator', 3),
        ],
        'scaled-by-hand': [
          'There are three activators now, but nothing enforces that number.',
          'The activator’s HPA can still scale it down to one Pod, because its minReplicas is below 3.',
          SET_MIN('activator', 3),
        ],
        'no-autoscaler': NO_AUTOSCALER,
        'not-ready-yet': [
          'Three activators have been requested. Watch them: kubectl -n knative-serving get pods -w',
          'An activator becomes Ready once it has connected to Knative’s autoscaler.',
          'The activator is scaled by its HorizontalPodAutoscaler, which runs every 15 s. Wait.',
        ],
        '*': [SET_MIN('activator', 3)],
      },
    },
    {
      id: 'scale-undone',
      title: 'Scale the activator below its HPA minimum and watch what happens',
      points: 1,
      kind: 'do',
      hints: {
        'no-autoscaler': NO_AUTOSCALER,
        'not-below': [
          'The activator Deployment was never scaled below its HPA minimum.',
          'Do the previous task first. Then scale the Deployment to one.',
          'kubectl -n knative-serving scale deployment activator --replicas=1',
        ],
        'waiting-for-the-autoscaler': [
          'The Deployment has fewer replicas than its HPA allows. The HPA runs every 15 s.',
          'Watch: kubectl -n knative-serving get hpa,deployment -w',
          'Wait.',
        ],
        'switched-off': [
          'Scaling to zero disables the HPA.',
          'Check the HPA’s conditions: kubectl -n knative-serving describe hpa activator',
          'kubectl -n knative-serving scale deployment activator --replicas=1',
        ],
        'undone-by-hand': [
          'The Deployment was scaled back up, but there is no event to show that the HPA did it.',
          'Scale the Deployment to one again and wait for the HPA.',
          'kubectl -n knative-serving scale deployment activator --replicas=1, then wait 15 s.',
        ],
        '*': [
          'kubectl -n knative-serving scale deployment activator --replicas=1, then wait 15 s.',
        ],
      },
    },
    {
      id: 'drained',
      title: 'Drain a worker that runs an activator, keeping two activators Ready throughout',
      points: 2,
      kind: 'do',
      hints: {
        'nothing-drained': [
          'Which workers run activators? kubectl -n knative-serving get pods -o wide',
          'kubectl drain NODE evicts the Pods on a node.',
          'kubectl drain NODE --ignore-daemonsets --delete-emptydir-data',
        ],
        'budget-blocks': [
          'Read the output of kubectl drain, and check the budgets: kubectl -n knative-serving get pdb',
          'The budget requires 80% of three activators. That is 2.4, rounded up to 3, so none can be evicted. Change the budget to allow one disruption.',
          BUDGET('activator'),
        ],
        'two-budgets': [
          'Two budgets cover the activators. Which one applies to an eviction?',
          'Neither. The API server never evicts a Pod that is covered by two budgets, whatever they allow.',
          `kubectl -n knative-serving get pdb shows both budgets. Delete the one you created, and change the other to allow one disruption: ${BUDGET('activator')}`,
        ],
        'other-pods-left': [
          'The activator has left the node, but other Knative Pods are still there: kubectl -n knative-serving get pods -o wide',
          'The webhook also has an 80% budget, which blocks the eviction of its only Pod. Start a second webhook Pod, then change that budget to allow one disruption.',
          `${SET_MIN('webhook', 2)}; ${BUDGET('webhook')}`,
        ],
        'deleted-not-evicted': [
          'That activator was deleted, and deletions bypass budgets.',
          'kubectl delete and --disable-eviction bypass the budget. A plain kubectl drain respects it.',
          `kubectl uncordon NODE; ${BUDGET('activator')}; then ${DRAIN_ANOTHER}`,
        ],
        'budget-gone': [
          'The budget is gone, so two drains could remove all activators at the same time.',
          'Keep the budget, and set maxUnavailable: 1.',
          `kubectl -n knative-serving create poddisruptionbudget activator-pdb --selector=app=activator --max-unavailable=1; kubectl uncordon NODE; then ${DRAIN_ANOTHER}`,
        ],
        'budget-keeps-none': [
          'With this budget, two drains could remove all activators at the same time.',
          `kubectl uncordon NODE; ${BUDGET('activator')}; then ${DRAIN_ANOTHER}`,
        ],
        'no-webhook': [
          'While no webhook Pod is Ready, the API server rejects every change to a Knative Service.',
          'Start a second webhook Pod before you drain, and keep a budget that allows one disruption.',
          `kubectl uncordon NODE; ${SET_MIN('webhook', 2)}; wait for both Pods, then ${DRAIN_ANOTHER}`,
        ],
        'too-few-ready': [
          'For part of the drain, fewer than two activators were Ready.',
          'Wait until three activators are Ready before you drain, and evict one activator at a time.',
          `Run kubectl uncordon NODE and ${SET_MIN('activator', 3)}, wait until three activators are Ready, then drain again.`,
        ],
        '*': ['kubectl drain NODE --ignore-daemonsets --delete-emptydir-data'],
      },
    },
    {
      id: 'refused-by',
      title:
        'Stop all webhook Pods, then create a Knative Service. Which webhook does the output name?',
      points: 1,
      kind: 'question',
      sameInEveryRun: true,
      hints: {
        'not-seen-yet': [
          'When you answered, the webhook still had an endpoint.',
          'Scale its Deployment to zero. The HPA does not scale up from zero.',
          'kubectl -n knative-serving scale deployment webhook --replicas=0; kubectl -n knative-serving delete pod -l app=webhook --grace-period=5; kubectl apply -f hello.yaml',
        ],
        unanswered: [
          'Scale the webhook Deployment to zero, wait until its Pods are gone, then create the Service in hello.yaml.',
          'The error message gives the webhook’s name in quotes.',
          'lab answer refused-by NAME',
        ],
        'wrong-answer': [
          'The right name comes after "failed calling webhook". It is not the name of the Kubernetes Service or of the webhook configuration.',
          'The API server calls two webhooks for a Knative Service. The mutating one comes first.',
          'Run kubectl apply -f hello.yaml while no webhook is running. The error message contains the name.',
        ],
        '*': ['Run kubectl apply -f hello.yaml while no webhook is running.'],
      },
    },
    {
      id: 'webhook-stays',
      title: "Set the webhook's HPA minimum to two, then delete one Pod with no downtime",
      points: 2,
      kind: 'do',
      hints: {
        'one-webhook': [
          'How many webhook Pods are there? See kubectl -n knative-serving get hpa,pods',
          'Like the activator, the webhook has an HPA.',
          SET_MIN('webhook', 2),
        ],
        'scaled-by-hand': [
          'There are two webhook Pods now, but the HPA can still scale down to one.',
          'The HPA’s minReplicas sets the lower limit.',
          SET_MIN('webhook', 2),
        ],
        'none-lost': [
          'Two webhook Pods are Ready. Now take one down.',
          'Delete one of the Pods, or kill its process.',
          'Run kubectl -n knative-serving delete pod POD, with one of the two Pods.',
        ],
        'fell-empty': [
          'For a moment no webhook Pod was Ready, so the API server would have rejected any new Knative Service.',
          'Wait until both webhook Pods are Ready before you take one down.',
          `Run ${SET_MIN('webhook', 2)}, wait until both Pods are Ready, then delete one.`,
        ],
        'fails-open': [
          'The API server either skips a webhook or ignores failed calls, so it accepts unvalidated objects.',
          'Knative ships with failurePolicy Fail in all three webhook configurations.',
          'lab reset restores the configurations.',
        ],
        '*': [`Run ${SET_MIN('webhook', 2)}, then delete one of the two Pods.`],
      },
    },
  ],
})
