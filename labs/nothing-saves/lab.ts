/** An incident: a worker hangs, and takes with it a webhook through which every write of the cluster must pass. */
import { defineIncident } from '../../src/grading/index.ts'
import { watchAdmission } from './admission.ts'
import { drawIncident } from './draw.ts'
import { test } from './test-run.ts'
import { NODE_GRACE_SECONDS } from './limits.ts'
import { setup } from './set-up.ts'

const OUTAGE_LASTS = ['End the outage first. See the hints for the first task.']
const NARROW =
  'kubectl edit validatingwebhookconfiguration NAME. Limit its rules to pods, and add a namespaceSelector that excludes kube-system and the webhook’s namespace: kubernetes.io/metadata.name NotIn […]'
const OWN_PODS = [
  'Which Pods should have been replaced? kubectl get pods -A -o wide, and kubectl get events -A',
  'The webhook’s own replacement Pods have to be admitted by the webhook.',
  NARROW,
  'A ReplicaSet backs off after each failure. A new one starts right away: kubectl -n NAMESPACE rollout restart deployment',
]
const FROM_THE_WRITE = [
  'Try a read and a write yourself, and time both: kubectl get nodes, and kubectl create configmap test. Is etcd also slow? ssh cp-1 etcdctl endpoint health --cluster',
  "The API server does extra work for a write that it skips for a read. Find out what it is waiting for: ssh cp-1 'crictl logs --tail 30 $(crictl ps -q --name kube-apiserver)'",
  'kubectl get validatingwebhookconfigurations -o yaml. Which requests go to the webhook, and do its Pods respond? Do not trust the READY column.',
]

export const lab = defineIncident({
  id: 'nothing-saves',
  title: 'Nothing saves',
  module: 'incidents',
  minutes: 20,
  drawsFailure: true,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  timers: { nodeMonitorGraceSeconds: NODE_GRACE_SECONDS },
  addons: ['kube-proxy'],
  probes: [{ name: 'shop', url: 'http://lb/', everyMs: 250 }],
  watch: ['webhooks'],
  setup,
  alert: {
    name: 'ShopRequestsTimingOut',
    summary: 'More than 30% of requests to the shop are timing out.',
  },
  story(seed) {
    const { worker, configuration } = drawIncident(seed)
    return {
      trigger: `${worker} hung. It ran one of the shop’s two Pods, and both replicas of an admission webhook.`,
      rootCause: `The ValidatingWebhookConfiguration ${configuration} sent every write to that webhook, including Leases, Nodes and the webhook’s own Pods. The cluster could neither mark the worker as lost nor replace its Pods: a deadlock.`,
    }
  },
  trigger: ({ fault, seed }) => fault({ fault: 'freeze', target: drawIncident(seed).worker }),
  meanwhile: watchAdmission,
  test,
  engines: ['namespaces'],
  notOn: { kind: 'this lab needs one of halab’s own images that is not built for kind' },
  classDebriefing: { onTheWay: ['not-refused'] },
  tasks: [
    {
      id: 'serve',
      title: 'End the outage: the shop responds, and changes take effect',
      points: 3,
      kind: 'do',
      hints: {
        'writes-fail': [
          ...FROM_THE_WRITE,
          'A webhook registered in the API is not called for webhook configurations, so you can edit or delete this one. Setting failurePolicy: Ignore is not enough, and neither is a namespaceSelector alone: Nodes have no namespace.',
          NARROW,
        ],
        'no-leader': [
          'A new leader needs a few seconds. kubectl -n kube-system get leases',
          'A leader must write its Lease within 5 s. Does a webhook still get these requests?',
          NARROW,
        ],
        'no-pods': [
          'The cluster needs about 30 s to detect a lost worker and replace its Pods.',
          ...OWN_PODS,
        ],
        '*': [
          'Which Pods get the requests? kubectl -n shop get endpointslices,pods -o wide',
          'A Pod leaves the Service when its node is marked NotReady. The controller manager does that after 20 s, if it can write Nodes, Pods and EndpointSlices.',
          NARROW,
        ],
      },
    },
    {
      id: 'cause',
      title: 'What made the blast radius so large?',
      points: 1,
      kind: 'question',
      answerHelp: 'Its name, as kubectl get shows it.',
      hints: {
        '*': [
          ...FROM_THE_WRITE,
          'Answer with the name of the ValidatingWebhookConfiguration. If you deleted it, look in ~/manifests.',
        ],
      },
    },
    {
      id: 'no-shortcut',
      title: 'Revert your emergency measures',
      points: 1,
      kind: 'do',
      hints: {
        'outage-lasts': OUTAGE_LASTS,
        'not-refused': [
          'kubectl -n shop run test --image=halab.dev/web:latest --dry-run=server must be rejected, and also in the default and staging namespaces.',
          'The webhook enforced this rule, and its configuration is in ~/manifests. A ValidatingAdmissionPolicy can enforce it without a webhook.',
          'Limit the rules in the file to pods, exclude kube-system and the webhook’s namespace with a namespaceSelector, and apply the file.',
        ],
        '*': ['The task passes once the whole cluster has been healthy for 5 s.', ...OWN_PODS],
      },
    },
    {
      id: 'again',
      title: 'Make this outage impossible, and prove it with lab start',
      points: 3,
      kind: 'do',
      hints: {
        'outage-lasts': OUTAGE_LASTS,
        'leader-lost': [
          'More replicas make the failure rarer, but the test takes them all down. What has to keep working without them?',
          'A leader exits if it cannot write its Lease for 10 s. The webhook only needs to see the objects it checks.',
          NARROW,
        ],
        'no-recovery': [
          'To recover, the cluster must write Nodes, Pod statuses, EndpointSlices and new webhook Pods. Which of these writes wait for the webhook?',
          ...OWN_PODS.slice(1),
        ],
        'test-running': ['Watch the cluster recover: kubectl get nodes,pods -A -o wide'],
        '*': [
          'Suppose all the webhook Pods are gone. Which writes does the cluster need to bring them back?',
          `${NARROW}. Then run lab start.`,
        ],
      },
    },
  ],
})
