/** An audit with read-only commands, of a cluster whose flaws the seed draws. A test then proves one finding. */
import { TEST_HINTS, defineLab, offerTests } from '../../src/grading/index.ts'
import { AREAS } from './draw.ts'
import { setup } from './set-up.ts'
import { NODE_GRACE_SECONDS, test } from './test-run.ts'

const COMPARE =
  'Compare your list with the RISK lines of ./ha-audit.sh. The area is the word before the slash.'
const WHICH_NODE = [
  'Three of your findings need a particular trigger, such as a drain or an expiry date. Which one causes an outage as soon as a node dies?',
  'Look at members/etcd, webhooks/replicas and dns/nodes in the output of ./ha-audit.sh.',
  'Run lab start with the node that the finding names. If etcd has no member to spare, any control plane node will do.',
]
const REPAIR = [
  'Kubernetes never moves a running Pod to spread replicas, and etcd never drops a member by itself.',
  'Replicas on one node: delete one of the Pods, and check where its replacement lands. A member that never started: ssh cp-1 etcdctl member list, then etcdctl member remove ID.',
]

export const lab = defineLab({
  id: 'audit',
  title: 'Audit your own cluster',
  module: 'production',
  minutes: 30,
  drawsFailure: true,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  timers: { nodeMonitorGraceSeconds: NODE_GRACE_SECONDS },
  addons: ['dns'],
  recorder: { writes: 'sparse' },
  setup,
  direct: (director) => offerTests(director, test),
  engines: ['namespaces'],
  notOn: { kind: 'this lab needs one of halab’s own images that is not built for kind' },
  classDebriefing: { onTheWay: ['not-tested', 'still-fails'] },
  tasks: [
    {
      id: 'areas',
      title: 'Which areas of this cluster have a flaw?',
      points: 2,
      kind: 'question',
      answerHelp: `Some of: ${AREAS.join(', ')}.`,
      hints: {
        'set-has-wrong': [
          'Only four areas have a flaw. The single load balancer is a real weakness, but kubectl cannot see it.',
          COMPARE,
        ],
        '*': ['Four areas have one flaw each. What kubectl cannot see does not count.', COMPARE],
      },
    },
    {
      id: 'prove',
      title: 'Prove one finding: name a node that the cluster cannot lose',
      points: 2,
      kind: 'do',
      hints: { ...TEST_HINTS, survived: WHICH_NODE, '*': WHICH_NODE },
    },
    {
      id: 'repair',
      title: 'Repair that flaw, and pass the same test',
      points: 2,
      kind: 'do',
      hints: {
        ...TEST_HINTS,
        'still-fails': REPAIR,
        'not-tested': REPAIR,
        'wrong-node': [
          'The test proves something only if it takes away a replica or a member. See where they are now with kubectl get pods -A -o wide and ssh cp-1 etcdctl member list',
        ],
        '*': REPAIR,
      },
    },
  ],
})
