import { type SetupContext, defineLab } from '../../src/grading/index.ts'

const ASK_HOLDER = [
  'kubectl',
  '--namespace=kube-system',
  'get',
  'lease',
  'kube-scheduler',
  '--output=jsonpath={.spec.holderIdentity}',
]

const END_HOLDER = 'Run lab term NODE/kube-scheduler, where NODE is the node that the lease names.'

export const lab = defineLab({
  id: 'lease-holders',
  title: 'One acts, the others wait',
  module: 'leader-election',
  minutes: 15,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  setup: moveLeaseOnceOrTwice,
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'scheduler-holder',
      title: 'Who holds the lease of the scheduler?',
      points: 1,
      kind: 'question',
      hints: holderHints('scheduler-holder', 'kube-scheduler'),
    },
    {
      id: 'controller-manager-holder',
      title: 'Who holds the lease of the controller manager?',
      points: 1,
      kind: 'question',
      hints: holderHints('controller-manager-holder', 'kube-controller-manager'),
    },
    {
      id: 'transitions',
      title: 'How often has the lease of the scheduler changed hands?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'The Lease object counts how often its holder changed. The table of kubectl get does not show that field.',
          'Run kubectl -n kube-system get lease kube-scheduler -o yaml, and look at the fields of spec.',
          'The number is spec.leaseTransitions. Answer with: lab answer transitions NUMBER',
        ],
        'not-the-count': [
          'The count is one of the fields of the Lease. Which one grows with each new holder?',
          'spec.leaseTransitions counts the changes, not the holders: it is 0 as long as the first holder has the lease.',
          'lab answer transitions "$(kubectl -n kube-system get lease kube-scheduler -o jsonpath={.spec.leaseTransitions})"',
        ],
        '*': ['Answer with a whole number, such as 0.'],
      },
    },
    {
      id: 'move-the-lease',
      title:
        "Make the scheduler's lease move without a freeze, a network cut or a restart of a machine",
      points: 2,
      kind: 'do',
      hints: {
        'leader-not-ended': [
          'The lease moves when its holder stops renewing it. What would make the holder stop?',
          'Stop the scheduler process on the node that the lease names. The node itself keeps running.',
          END_HOLDER,
        ],
        'standby-ended': [
          'The scheduler that you stopped was a standby. Which scheduler holds the lease?',
          'kubectl -n kube-system get lease kube-scheduler shows the holder. Stop that scheduler.',
          END_HOLDER,
        ],
        'lease-deleted': [
          'The Lease object is only a record. The scheduler that held it is still running, and creates it again.',
          'Do not delete the lease. Stop the process that the lease names.',
          END_HOLDER,
        ],
        'mirror-pod-deleted': [
          'A mirror Pod only shows a static Pod in the API. The kubelet runs the process from a file on the node.',
          'Stop the process on the node: with lab term, with ssh NODE pkill -x kube-scheduler, or by moving its manifest away.',
          END_HOLDER,
        ],
        'machine-lost': [
          'You lost the whole machine, with its etcd member and its API server.',
          'Power the machine on again, then stop only the scheduler that holds the lease.',
          `First run lab power-on with the node that is off. ${END_HOLDER}`,
        ],
        'no-takeover-yet': [
          'The old holder has ended. Its lease has not expired yet, or no other scheduler has taken it yet.',
          'Another scheduler takes the lease within 4 s after SIGTERM, or within 22 s after SIGKILL.',
          'Wait, and watch: kubectl -n kube-system get lease kube-scheduler -w',
        ],
        '*': [END_HOLDER],
      },
    },
  ],
})

function holderHints(task: string, lease: string): Record<string, string[]> {
  return {
    unanswered: [
      'The instance that leads has written its name into a Lease object in the namespace kube-system.',
      'kubectl -n kube-system get leases prints the holders.',
      `kubectl -n kube-system get lease ${lease} shows the holder as NODE_UUID. Answer with: lab answer ${task} NODE`,
    ],
    'not-the-holder': [
      'All three instances are running, but the Lease names only one. Did you look at the right Lease?',
      `Each component has its own Lease. The one that you need is named ${lease}.`,
      `lab answer ${task} "$(kubectl -n kube-system get lease ${lease} -o jsonpath={.spec.holderIdentity})"`,
    ],
    '*': [`kubectl -n kube-system get lease ${lease}`],
  }
}

/**
 * Makes the scheduler's lease change hands once or twice, depending on the seed, so that learners have to read the
 * number of transitions and cannot guess 0.
 */
async function moveLeaseOnceOrTwice(setup: SetupContext): Promise<void> {
  const moves = 1 + setup.draw('scheduler-moves', 2)
  const restarted = new Set<string>()
  for (let move = 0; move < moves; move += 1) {
    const before = await holder(setup)
    const node = before.slice(0, before.lastIndexOf('_'))
    // If the same container ended a second time, the kubelet would wait 10 s before it restarts the container.
    if (restarted.has(node)) return
    restarted.add(node)
    await setup.fault({ fault: 'term', target: `${node}/kube-scheduler` })
    await setup.until('another scheduler to hold the lease', async () => {
      const now = await holder(setup)
      return now !== '' && now !== before
    })
  }
}

async function holder(setup: SetupContext): Promise<string> {
  return (await setup.exec('workstation', ASK_HOLDER)).stdout.trim()
}
