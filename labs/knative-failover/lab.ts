import { type SetupContext, defineLab } from '../../src/grading/index.ts'

const LEASE = 'kubectl -n knative-serving get leases'
const HOLDER =
  'kubectl -n knative-serving get leases shows the holders. The Pod name is the part before the _.'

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

export const lab = defineLab({
  id: 'knative-failover',
  title: "Failover of Knative's controller",
  module: 'knative',
  minutes: 30,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  addons: ['knative'],
  watch: ['workloads', 'webhooks', 'pdbs', 'autoscalers'],
  setup: ({ writeFile }: SetupContext) => writeFile('workstation', 'hello.yaml', HELLO),
  engines: ['namespaces', 'kind'],
  classDebriefing: { onTheWay: ['not-restarted'] },
  tasks: [
    {
      id: 'two-controllers',
      title: 'Run two Ready controllers, one as a standby',
      points: 1,
      kind: 'do',
      hints: {
        'one-controller': [
          'How many replicas does the controller Deployment have in knative-serving?',
          'kubectl scale sets a Deployment’s replica count.',
          'kubectl -n knative-serving scale deployment controller --replicas=2',
        ],
        '*': ['kubectl -n knative-serving scale deployment controller --replicas=2'],
      },
    },
    {
      id: 'clean-end',
      title: 'Stop the leader with SIGTERM and wait until all its Leases have new holders',
      points: 1,
      kind: 'do',
      hints: endHints('release', {
        'ended-by-kill': [
          'A killed process cannot release its Leases. Use a signal that the controller can handle.',
          'Use SIGTERM, which the kubelet sends when a Pod is deleted.',
          'Run kubectl -n knative-serving delete pod POD, with the name of the leader’s Pod.',
        ],
      }),
    },
    {
      id: 'crash-as-shipped',
      title: 'Kill the leader with SIGKILL while it holds 60 s Leases',
      points: 2,
      kind: 'do',
      hints: endHints('kill', {
        'other-timers': [
          "This task measures a crash with Knative's default timers.",
          'Remove your overrides from config-leader-election, and restart the controllers.',
          'lab reset also restores the default timers.',
        ],
      }),
    },
    {
      id: 'tuned',
      title: "Set the controllers' election timers to 15, 10 and 2 seconds",
      points: 2,
      kind: 'do',
      hints: {
        'not-set': [
          'The three timers are keys of a ConfigMap in knative-serving.',
          'Set the keys lease-duration, renew-deadline and retry-period in config-leader-election. The key _example is only documentation: values inside it have no effect.',
          'kubectl -n knative-serving patch configmap config-leader-election --type merge -p \'{"data":{"lease-duration":"15s","renew-deadline":"10s","retry-period":"2s"}}\'',
        ],
        'other-values': [
          'Check that the three keys are set to 15, 10 and 2 seconds.',
          'Set lease-duration to 15s, renew-deadline to 10s and retry-period to 2s. Each value needs its unit.',
          'kubectl -n knative-serving get configmap config-leader-election -o yaml',
        ],
        'not-restarted': [
          'The ConfigMap contains the new values. When do the controllers read them?',
          'A controller only reads the ConfigMap at startup.',
          'kubectl -n knative-serving rollout restart deployment controller',
        ],
        'nobody-leads': [
          'The controllers are running, but none of them holds the Leases. Which timers do they use?',
          'lease-duration must be longer than renew-deadline, and renew-deadline must be longer than 1.2 times retry-period.',
          'Set 15s, 10s and 2s, then run kubectl -n knative-serving rollout restart deployment controller',
        ],
        'not-all-held': [
          'Controllers with the new timers have not taken over all Leases yet.',
          `Watch them: ${LEASE} -w`,
          'Wait until kubectl -n knative-serving rollout status deployment controller finishes, then a few more seconds.',
        ],
        '*': [
          'Set the three keys, then run kubectl -n knative-serving rollout restart deployment controller',
        ],
      },
    },
    {
      id: 'crash-tuned',
      title: 'Kill the leader with SIGKILL again, this time with 15 s Leases',
      points: 1,
      kind: 'do',
      hints: endHints('kill', {
        'other-timers': [
          'The controller you killed did not hold 15 s Leases.',
          'Do the previous task first: set the timers, and restart the controllers.',
          'kubectl -n knative-serving get lease -o custom-columns=NAME:.metadata.name,SECONDS:.spec.leaseDurationSeconds',
        ],
      }),
    },
    {
      id: 'work-resumes',
      title: 'Create a Knative Service while there is no leader, and watch it get reconciled',
      points: 2,
      kind: 'do',
      hints: {
        'no-service': [
          'kubectl get ksvc shows no Knative Service yet. The lab has a manifest for one, hello.yaml.',
          'Kill the leader, and create the Service before another controller takes over.',
          'Run lab kill pod/knative-serving/POD && kubectl apply -f hello.yaml',
        ],
        'made-while-acting': [
          'Your Service was reconciled immediately, because a controller held the Service reconciler’s Lease.',
          `Kill the controller first, then create the Service within ten seconds. If two controllers share the Leases, kill the one that holds the Lease with reconciler.service.reconciler in its name: ${LEASE}`,
          'Run kubectl delete ksvc hello; lab kill pod/knative-serving/POD && kubectl apply -f hello.yaml, with the Pod named in the verdict.',
        ],
        'waiting-for-takeover': [
          'The Service is stored, but no controller has reconciled it yet. Watch: kubectl get ksvc,configuration,revision -w',
          'The Leases of the Service, Configuration and Route reconcilers have to expire first.',
          'Wait. With 15 s Leases, this takes up to 24 s.',
        ],
        'not-reconciled': [
          'There is a new leader, but some of the Service’s objects are missing: kubectl get ksvc,configuration,revision,route',
          'Does each of the nine Leases have a holder that renews it?',
          LEASE,
        ],
        '*': ['Run lab kill pod/knative-serving/POD && kubectl apply -f hello.yaml'],
      },
    },
    {
      id: 'saved-seconds',
      title: 'With the shorter timers, how many seconds faster is failover after a crash?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Measure both failovers first. The two crash verdicts show the times.',
          'From each verdict, take the time until the last Lease had a new holder. Subtract the tuned time from the default time.',
          'lab answer saved-seconds NUMBER, for example 51.5',
        ],
        'not-measured-yet': [
          'One of the two failovers has not completed yet.',
          'Do the two SIGKILL tasks first.',
          'When both have passed, subtract the times in their verdicts.',
        ],
        'not-the-difference': [
          'Compare your answer with the two crash verdicts.',
          'Use the time until the last Lease had a new holder.',
          'Subtract the failover time with the tuned timers from the time with the defaults.',
        ],
        '*': ['Answer with a number of seconds, such as 51.5.'],
      },
    },
  ],
})

function endHints(
  how: 'kill' | 'release',
  own: Record<string, string[]>,
): Record<string, string[]> {
  const solution =
    how === 'kill'
      ? 'Run lab kill pod/knative-serving/POD, with the name of the leader’s Pod.'
      : 'Run kubectl -n knative-serving delete pod POD, with the name of the leader’s Pod.'
  return {
    'leader-not-ended': ['First find out which controller is the leader.', HOLDER, solution],
    'standby-ended': ['The controller you stopped was a standby.', HOLDER, solution],
    'ended-by-term': [
      'The controller was stopped with SIGTERM, so it could release its Leases. This task is about a crash.',
      'A process cannot catch SIGKILL. lab kill sends this signal.',
      solution,
    ],
    'ended-otherwise': [
      'The controller exited without releasing its Leases, but not because you sent SIGKILL.',
      'If you delete a Pod with --force, its kubelet kills the process. That does not count for this task.',
      solution,
    ],
    'machine-lost': [
      'A power loss stops every process on the node. This task is about a single process.',
      'Run lab power-on NODE, wait until the node is back, then send the signal to one process.',
      solution,
    ],
    'no-standby': [
      'No other controller was ready to take over, so the next leader had to be started first.',
      'Two controllers must be Ready before you stop one: kubectl -n knative-serving get pods',
      'Run kubectl -n knative-serving scale deployment controller --replicas=2, wait until both are Ready, then stop the leader again.',
    ],
    'no-takeover-yet': [
      'Nothing tells a standby that the leader has exited. It can only poll the Leases and wait.',
      'Each of the nine Leases is taken over separately. With the default timers this takes 50 to 104 s after a crash, and up to 22 s after a clean shutdown.',
      `Wait, and watch: ${LEASE} -w`,
    ],
    ...(how === 'kill' && {
      'leases-freed': [
        'A standby takes a free Lease at once. This task measures how long it waits for a Lease to expire.',
        'Wait until both controllers are Ready and all nine Leases have a holder. After the kill, leave the Leases alone.',
        solution,
      ],
    }),
    ...own,
    '*': [solution],
  }
}
