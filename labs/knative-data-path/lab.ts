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
  'The activator has no autoscaler any more, so nothing makes sure that there are enough Pods: kubectl -n knative-serving get hpa',
  'You need an autoscaler that keeps at least three activators.',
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
  tasks: [
    {
      id: 'three-activators',
      title: 'Get three activators Ready, and make their HPA keep at least three',
      points: 1,
      kind: 'do',
      hints: {
        'min-too-low': [
          'Which object decides how many activators there are? kubectl -n knative-serving get hpa',
          'An autoscaler keeps a Deployment between minReplicas and maxReplicas.',
          SET_MIN('activator', 3),
        ],
        'scaled-by-hand': [
          'There are three activators now, but nothing keeps that number.',
          'The autoscaler of the activator may still scale it down to one Pod, because its minReplicas is below 3.',
          SET_MIN('activator', 3),
        ],
        'no-autoscaler': NO_AUTOSCALER,
        'not-ready-yet': [
          'Three activators have been requested. Watch them: kubectl -n knative-serving get pods -w',
          'An activator becomes Ready when it has found Knative’s own autoscaler.',
          'The activator is scaled by its HorizontalPodAutoscaler, which checks it every 15 s. Wait.',
        ],
        '*': [SET_MIN('activator', 3)],
      },
    },
    {
      id: 'scale-undone',
      title: 'Scale the activator below the minimum of its HPA, and watch what happens',
      points: 1,
      kind: 'do',
      hints: {
        'no-autoscaler': NO_AUTOSCALER,
        'not-below': [
          'The Deployment of the activator was never scaled below the minimum of its autoscaler.',
          'Do the previous task first. Then scale the Deployment to one.',
          'kubectl -n knative-serving scale deployment activator --replicas=1',
        ],
        'waiting-for-the-autoscaler': [
          'The Deployment has fewer replicas than its autoscaler allows. The autoscaler checks that every 15 s.',
          'Watch: kubectl -n knative-serving get hpa,deployment -w',
          'Wait.',
        ],
        'switched-off': [
          'At zero replicas, an autoscaler does nothing any more: it considers itself switched off.',
          'See the conditions of the autoscaler: kubectl -n knative-serving describe hpa activator',
          'kubectl -n knative-serving scale deployment activator --replicas=1',
        ],
        'undone-by-hand': [
          'The Deployment was scaled up again, but the autoscaler does not report that it scaled the Deployment up.',
          'Scale the Deployment to one once more, and wait for the autoscaler.',
          'kubectl -n knative-serving scale deployment activator --replicas=1, then wait 15 s.',
        ],
        '*': [
          'kubectl -n knative-serving scale deployment activator --replicas=1, then wait 15 s.',
        ],
      },
    },
    {
      id: 'drained',
      title: 'Drain a worker that runs an activator, and keep two activators Ready all the time',
      points: 2,
      kind: 'do',
      hints: {
        'nothing-drained': [
          'On which workers are the activators? kubectl -n knative-serving get pods -o wide',
          'kubectl drain NODE evicts the Pods on a node.',
          'kubectl drain NODE --ignore-daemonsets --delete-emptydir-data',
        ],
        'budget-blocks': [
          'Read the messages of kubectl drain, and look at the budgets: kubectl -n knative-serving get pdb',
          'The budget requires 80 % of the three activators. That is 2.4, which is rounded up to 3, so no activator may be evicted. Let the budget allow one disruption.',
          BUDGET('activator'),
        ],
        'two-budgets': [
          'Two budgets cover the activators. Which of them decides about an eviction?',
          'Neither budget decides: the API server refuses to evict a Pod that two budgets cover, whatever they allow.',
          `kubectl -n knative-serving get pdb shows both budgets. Delete the one that you created, and let the other one allow a disruption: ${BUDGET('activator')}`,
        ],
        'other-pods-left': [
          'The activator has left the node, but other Pods of Knative are still there: kubectl -n knative-serving get pods -o wide',
          'The webhook has a budget, too. It requires 80 % of the webhook Pods. With one Pod, that is rounded up to 1, so this Pod may not be evicted. Start a second webhook Pod, then let that budget allow one disruption.',
          `${SET_MIN('webhook', 2)}; ${BUDGET('webhook')}`,
        ],
        'deleted-not-evicted': [
          'That activator was deleted, and a deletion does not check any budget.',
          'kubectl delete and --disable-eviction bypass the budget. A plain kubectl drain respects it.',
          `kubectl uncordon NODE; ${BUDGET('activator')}; then ${DRAIN_ANOTHER}`,
        ],
        'budget-gone': [
          'The budget is gone, so two drains could remove all activators at the same time.',
          'Keep the budget, and let it allow one disruption: maxUnavailable 1.',
          `kubectl -n knative-serving create poddisruptionbudget activator-pdb --selector=app=activator --max-unavailable=1; kubectl uncordon NODE; then ${DRAIN_ANOTHER}`,
        ],
        'too-few-ready': [
          'For some of the time during the drain, fewer than two activators were Ready.',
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
          'Scale its Deployment to zero. At zero replicas, the autoscaler does not scale it up again.',
          'kubectl -n knative-serving scale deployment webhook --replicas=0; kubectl -n knative-serving delete pod -l app=webhook --grace-period=5; kubectl apply -f hello.yaml',
        ],
        unanswered: [
          'Scale the Deployment named webhook to zero, wait until its Pods are gone, then create the Service in hello.yaml.',
          'The error message contains the name of the webhook in quotation marks.',
          'lab answer refused-by NAME',
        ],
        'wrong-answer': [
          'The right name comes after "failed calling webhook". It is not the name of the Kubernetes Service or of the webhook configuration.',
          'The API server calls two webhooks for a Knative Service. The one that changes objects comes first.',
          'Run kubectl apply -f hello.yaml while no webhook is running. The error message contains the name.',
        ],
        '*': ['Run kubectl apply -f hello.yaml while no webhook is running.'],
      },
    },
    {
      id: 'webhook-stays',
      title:
        'Make the HPA of the webhook keep two Pods, and lose one while the API server can call the other',
      points: 2,
      kind: 'do',
      hints: {
        'one-webhook': [
          'How many webhook Pods are there? See kubectl -n knative-serving get hpa,pods',
          'Like the activator, the webhook has an autoscaler.',
          SET_MIN('webhook', 2),
        ],
        'scaled-by-hand': [
          'There are two webhook Pods now, but their autoscaler may still scale the webhook down to one Pod.',
          'The minReplicas of the autoscaler decides how many Pods there are at least.',
          SET_MIN('webhook', 2),
        ],
        'none-lost': [
          'Two webhook Pods are Ready. Now lose one of them.',
          'Delete one of the Pods, or kill its process.',
          'Run kubectl -n knative-serving delete pod POD, with one of the two Pods.',
        ],
        'fell-empty': [
          'For a moment no webhook Pod was Ready, so the API server refused every new Knative Service.',
          'Wait until both webhook Pods are Ready before you lose one.',
          `Run ${SET_MIN('webhook', 2)}, wait until both Pods are Ready, then delete one.`,
        ],
        'fails-open': [
          'The API server no longer calls a webhook, or ignores it when the call fails, so it accepts objects that were not checked.',
          'Knative comes with failurePolicy Fail in all three webhook configurations.',
          'lab reset restores the configurations.',
        ],
        '*': [`Run ${SET_MIN('webhook', 2)}, then delete one of the two Pods.`],
      },
    },
  ],
})
