import { type SetupContext, defineLab } from '../../src/grading/index.ts'

const LEASE = 'kubectl -n knative-serving get leases'
const HOLDER =
  'kubectl -n knative-serving get leases shows the holders. The part of a holder before the _ is the Pod.'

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
  tasks: [
    {
      id: 'two-controllers',
      title: 'Get two controllers Ready, one of them as a standby',
      points: 1,
      kind: 'do',
      hints: {
        'one-controller': [
          'How many Pods does the Deployment named controller have in knative-serving?',
          'kubectl scale sets the number of Pods of a Deployment.',
          'kubectl -n knative-serving scale deployment controller --replicas=2',
        ],
        '*': ['kubectl -n knative-serving scale deployment controller --replicas=2'],
      },
    },
    {
      id: 'clean-end',
      title:
        'End the leading controller with SIGTERM, and wait until all of its leases have new holders',
      points: 1,
      kind: 'do',
      hints: endHints('release', {
        'ended-by-kill': [
          'A process that is killed cannot release its leases. Use a signal that the controller can handle.',
          'Use SIGTERM, which the kubelet sends when a Pod is deleted.',
          'Run kubectl -n knative-serving delete pod POD, with the Pod that leads.',
        ],
      }),
    },
    {
      id: 'crash-as-shipped',
      title: 'Kill the leading controller with SIGKILL while it has leases of 60 s',
      points: 2,
      kind: 'do',
      hints: endHints('kill', {
        'other-timers': [
          "This task measures a crash with Knative's default timers.",
          'Remove your own values from config-leader-election, and restart the controllers.',
          'lab reset also restores the default timers.',
        ],
      }),
    },
    {
      id: 'tuned',
      title: 'Set the election timers of the controllers to 15, 10 and 2 seconds',
      points: 2,
      kind: 'do',
      hints: {
        'not-set': [
          'The three timers are keys of a ConfigMap in knative-serving.',
          'Set the keys lease-duration, renew-deadline and retry-period in config-leader-election. The key _example is only documentation: values inside it have no effect.',
          'kubectl -n knative-serving patch configmap config-leader-election --type merge -p \'{"data":{"lease-duration":"15s","renew-deadline":"10s","retry-period":"2s"}}\'',
        ],
        'other-values': [
          'Compare the values of the three keys with 15, 10 and 2 seconds.',
          'Set lease-duration 15s, renew-deadline 10s and retry-period 2s. Each value needs its unit.',
          'kubectl -n knative-serving get configmap config-leader-election -o yaml',
        ],
        'not-restarted': [
          'The ConfigMap contains the new values. When do the controllers read them?',
          'A controller reads the ConfigMap only once, when it starts.',
          'kubectl -n knative-serving rollout restart deployment controller',
        ],
        'nobody-leads': [
          'The controllers are running, but none of them holds the leases. Which timers do they use?',
          'lease-duration must be longer than renew-deadline, and renew-deadline must be longer than 1.2 times retry-period.',
          'Set 15s, 10s and 2s, then run kubectl -n knative-serving rollout restart deployment controller',
        ],
        'not-all-held': [
          'Controllers with the new timers have not taken over all leases yet.',
          `Watch them: ${LEASE} -w`,
          'Wait until kubectl -n knative-serving rollout status deployment controller has finished, and some seconds more.',
        ],
        '*': [
          'Set the three keys, then run kubectl -n knative-serving rollout restart deployment controller',
        ],
      },
    },
    {
      id: 'crash-tuned',
      title: 'Kill the leading controller with SIGKILL again, now while it has leases of 15 s',
      points: 1,
      kind: 'do',
      hints: endHints('kill', {
        'other-timers': [
          'The controller that you killed did not have leases of 15 s.',
          'Do the previous task first: set the timers, and restart the controllers.',
          'kubectl -n knative-serving get lease -o custom-columns=NAME:.metadata.name,SECONDS:.spec.leaseDurationSeconds',
        ],
      }),
    },
    {
      id: 'work-resumes',
      title: 'Create a Knative Service while no controller leads, and follow what happens to it',
      points: 2,
      kind: 'do',
      hints: {
        'no-service': [
          'kubectl get ksvc shows no Knative Service yet. The lab has a manifest for one, hello.yaml.',
          'Kill the leading controller, and create the Service before another controller leads.',
          'Run lab kill pod/knative-serving/POD && kubectl apply -f hello.yaml',
        ],
        'made-while-acting': [
          'Your Service was reconciled immediately, because a controller held the lease for Services.',
          `First kill the controller, then create the Service, within ten seconds. If two controllers share the leases, kill the one that holds the lease with reconciler.service.reconciler in its name: ${LEASE}`,
          'Run kubectl delete ksvc hello; lab kill pod/knative-serving/POD && kubectl apply -f hello.yaml, with the POD that the verdict names.',
        ],
        'waiting-for-takeover': [
          'The Service is stored, but no controller has reconciled it yet. Watch: kubectl get ksvc,configuration,revision -w',
          'The lease of the reconciler for Services must expire first, then those for Configurations and Routes.',
          'Wait. With leases of 15 s, this takes up to 24 s.',
        ],
        'not-reconciled': [
          'A controller leads again, but parts of the Service are missing: kubectl get ksvc,configuration,revision,route',
          'Does each of the nine leases have a holder that renews it?',
          LEASE,
        ],
        '*': ['Run lab kill pod/knative-serving/POD && kubectl apply -f hello.yaml'],
      },
    },
    {
      id: 'saved-seconds',
      title:
        'By how many seconds is the failover after a crash faster with 15, 10 and 2 s than with the default timers?',
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Measure both failovers first. The verdicts of the two crashes show the seconds.',
          'Take the seconds until the last lease had a new holder. Subtract those with 15, 10 and 2 s from those with the default timers.',
          'lab answer saved-seconds NUMBER, for example 51.5',
        ],
        'not-measured-yet': [
          'One of the two crashes has not been followed by a complete takeover yet.',
          'Do the two tasks with SIGKILL first.',
          'When both have passed, subtract the seconds in their verdicts.',
        ],
        'not-the-difference': [
          'Compare your answer with the verdicts of the two crashes.',
          'Count the time until the last lease has a new holder, not only the first one.',
          'Subtract the seconds with 15, 10 and 2 s from the seconds with the default timers.',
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
      ? 'Run lab kill pod/knative-serving/POD, with the Pod that leads.'
      : 'Run kubectl -n knative-serving delete pod POD, with the Pod that leads.'
  return {
    'leader-not-ended': ['Which of the two controllers leads? Find out first.', HOLDER, solution],
    'standby-ended': ['The controller that you stopped was a standby.', HOLDER, solution],
    'ended-by-term': [
      'The controller was stopped with SIGTERM, so it could release its leases. This task is about a crash.',
      'A process cannot catch SIGKILL. lab kill sends this signal.',
      solution,
    ],
    'ended-otherwise': [
      'The controller ended without releasing its leases, but not because you sent SIGKILL.',
      'If you delete a Pod with --force, its kubelet kills the process. That does not count in this task.',
      solution,
    ],
    'machine-lost': [
      'When a machine loses power, all its processes end. This task is about a single process.',
      'Run lab power-on NODE, wait until the machine is back, then send the signal to one process.',
      solution,
    ],
    'no-standby': [
      'No other controller was ready to take over, so the next leader had to be started first.',
      'Two controllers must be Ready before you stop one: kubectl -n knative-serving get pods',
      'Run kubectl -n knative-serving scale deployment controller --replicas=2, wait until both are Ready, then stop the leader again.',
    ],
    'no-takeover-yet': [
      'No standby learns directly that the leader has ended. The standbys watch the leases, and wait.',
      'Each of the nine leases is taken over separately. With the default timers this takes 50 to 104 s after a crash, and up to 22 s after a clean end.',
      `Wait, and watch: ${LEASE} -w`,
    ],
    ...own,
    '*': [solution],
  }
}
