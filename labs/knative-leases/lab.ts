import { defineLab } from '../../src/grading/index.ts'

const LEASES = 'kubectl -n knative-serving get leases'
const PATCH =
  'kubectl -n knative-serving patch configmap config-leader-election --type merge -p \'{"data":{"enabledComponents":"webhook"}}\''

export const lab = defineLab({
  id: 'knative-leases',
  title: 'Leader election in Knative',
  module: 'knative',
  minutes: 20,
  topology: { controlPlanes: 1, workers: 2, etcd: 'stacked', balancers: 1 },
  addons: ['knative'],
  watch: ['workloads', 'webhooks', 'pdbs', 'autoscalers'],
  // The set-up changes nothing, because the lab uses Knative as released.
  setup: async () => undefined,
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'revision-holder',
      title: 'Which Pod reconciles Revisions?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'That Pod holds a Lease in knative-serving, and the Lease contains its name.',
          `Run ${LEASES}. The name of each Lease shows for which kind of object it is.`,
          'Run lab answer revision-holder POD, with the part of the holder before the _.',
        ],
        'not-the-holder': [
          'Did you look at the lease for Revisions, and at its current holder?',
          'The holder is POD_UUID, so the part before the _ is the Pod.',
          'lab answer revision-holder "$(kubectl -n knative-serving get lease controller.knative.dev.serving.pkg.reconciler.revision.reconciler.00-of-01 -o jsonpath={.spec.holderIdentity})"',
        ],
        '*': [LEASES],
      },
    },
    {
      id: 'held-by-one',
      title: 'How many leases does the Pod that reconciles Revisions hold?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'The Pod holds more than one lease, but not all leases in the namespace.',
          `${LEASES} | grep controller-`,
          'Count the lines whose holder begins with the name of the Pod.',
        ],
        'wrong-number': [
          'The webhook and the autoscalers have leader elections, too, but the Pod does not hold their leases.',
          `${LEASES} | grep -c controller-`,
          'The Pod holds one lease for each reconciler in the controller.',
        ],
        'not-a-number': ['Answer with a whole number.'],
        '*': [`${LEASES} | grep -c controller-`],
      },
    },
    {
      id: 'autoscaler-address',
      title: 'To which address would a standby autoscaler forward the metrics that it receives?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'A standby forwards the metrics to the autoscaler that holds the lease. How does the standby know the address?',
          'Look at the holder of autoscaler-bucket-00-of-01.',
          'Run lab answer autoscaler-address ADDRESS, with the part of that holder after the _.',
        ],
        'not-the-address': [
          "The holder of the autoscaler's lease contains more than a name.",
          'kubectl -n knative-serving get lease autoscaler-bucket-00-of-01 -o yaml',
          'The address is the part of holderIdentity after the _. It is the address of a Pod.',
        ],
        '*': ['kubectl -n knative-serving get lease autoscaler-bucket-00-of-01'],
      },
    },
    {
      id: 'old-patch',
      title: 'Leave the controller out of enabledComponents, restart it, and count its leases',
      points: 1,
      kind: 'do',
      hints: {
        'no-patch': [
          'The ConfigMap config-leader-election has no key enabledComponents yet.',
          'Add the key with a list that does not contain the controller, as you would do to switch off its election.',
          PATCH,
        ],
        'names-the-controller': [
          'The list contains the controller, so you cannot tell whether the controller ignores the list.',
          'Leave the controller out of the list.',
          PATCH,
        ],
        'not-restarted': [
          'The running controller started before your patch.',
          'A controller reads the ConfigMap only once, when it starts.',
          'kubectl -n knative-serving rollout restart deployment controller',
        ],
        'not-held-yet': [
          'The new controller has started. It gets its leases within seconds after a restart, and within a minute or two after a kill.',
          `Watch: ${LEASES} -w`,
          'kubectl -n knative-serving rollout status deployment controller',
        ],
        '*': ['kubectl -n knative-serving rollout restart deployment controller'],
      },
    },
    {
      id: 'no-lease-moves',
      title: 'Scale the controller to two Pods, and watch the leases for 30 seconds',
      points: 2,
      kind: 'do',
      hints: {
        'one-controller': [
          'How many Pods does the Deployment named controller have?',
          'kubectl scale sets the number of Pods of a Deployment.',
          'kubectl -n knative-serving scale deployment controller --replicas=2',
        ],
        'lease-moved': [
          'A lease changed hands while two controllers were Ready, because a Pod was stopped or restarted.',
          'Let both controllers run, and change nothing for 30 s.',
          'kubectl -n knative-serving scale deployment controller --replicas=2, then wait.',
        ],
        'not-long-enough': [
          'Both controllers are Ready, and no lease has moved so far.',
          'A standby looks at the leases only every 10 to 22 s, so this takes 30 s.',
          'Wait.',
        ],
        '*': [
          'kubectl -n knative-serving scale deployment controller --replicas=2, then wait 30 s.',
        ],
      },
    },
  ],
})
