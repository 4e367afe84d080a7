import { type SetupContext, defineLab } from '../../src/grading/index.ts'

export const lab = defineLab({
  id: 'failover-timing',
  title: 'Failover, measured',
  module: 'leader-election',
  minutes: 20,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 1 },
  setup: (setup: SetupContext) => setup.apply('web.yaml'),
  engines: ['namespaces', 'kind'],
  tasks: [
    {
      id: 'kill-scheduler',
      title: 'Kill the leading scheduler with SIGKILL, and wait until another process leads',
      points: 1,
      kind: 'do',
      hints: endHints('kube-scheduler', 'kill', {
        'ended-by-term': [
          'The scheduler could still release its lease before it exited. In this task, it must not be able to do that.',
          'A process cannot catch SIGKILL. Which of the faults on the map sends this signal?',
          'Run lab kill NODE/kube-scheduler, with the node that the lease names now.',
        ],
      }),
    },
    {
      id: 'term-scheduler',
      title: 'End the leading scheduler with SIGTERM, and wait until another process leads',
      points: 1,
      kind: 'do',
      hints: endHints('kube-scheduler', 'term', {
        'ended-by-kill': [
          'A process that is killed cannot release its lease. Use a signal that the scheduler can handle.',
          'Use SIGTERM, which the kubelet also sends when it stops a container.',
          'Run lab term NODE/kube-scheduler, with the node that the lease names now.',
        ],
      }),
    },
    {
      id: 'kill-controller-manager',
      title:
        'Kill the leading controller manager with SIGKILL, and wait until another process leads',
      points: 1,
      kind: 'do',
      hints: endHints('kube-controller-manager', 'kill', {
        'ended-by-term': [
          'The controller manager was stopped with SIGTERM. This task is about a crash.',
          'A process cannot catch SIGKILL. Which of the faults on the map sends this signal?',
          'Run lab kill NODE/kube-controller-manager, with the node that the lease names now.',
        ],
      }),
    },
    {
      id: 'work-resumes',
      title: 'Scale up the Deployment named web while no controller manager leads',
      points: 2,
      kind: 'do',
      hints: {
        'not-scaled': [
          'The API servers accept a new number of replicas at any time. Which component creates the Pods?',
          'Kill the leading controller manager, and scale up web before another one takes over.',
          'lab kill NODE/kube-controller-manager && kubectl scale deployment web --replicas=5',
        ],
        'scaled-while-acting': [
          'If the new Pods appeared immediately, a controller manager was leading when you scaled.',
          'First kill the controller manager, then scale up web, both within ten seconds.',
          'lab kill NODE/kube-controller-manager && kubectl scale deployment web --replicas=8',
        ],
        'waiting-for-takeover': [
          'The new number of replicas is stored in etcd, but the Pods do not exist yet. See READY in kubectl get deployment web',
          'No controller manager creates the Pods before the lease has expired, 13 to 22 s after the kill.',
          'Wait, and watch: kubectl get pods -w',
        ],
        'no-new-pods': [
          'A controller manager leads again, but no new Pod appeared. Did you scale up, or down?',
          'Compare the numbers that kubectl get deployment web shows.',
          'Kill the leading controller manager once more, and scale to a higher number.',
        ],
        'deployment-missing': [
          'The Deployment named web does not exist. Did you delete it?',
          'lab reset starts the lab again from the beginning.',
        ],
        '*': ['lab kill NODE/kube-controller-manager && kubectl scale deployment web --replicas=5'],
      },
    },
    {
      id: 'saved-seconds',
      title:
        "By how many seconds was the scheduler's failover faster after SIGTERM than after SIGKILL?",
      points: 1,
      kind: 'question',
      hints: {
        unanswered: [
          'Measure both failovers first. The verdicts of the first two tasks show how long there was no leader.',
          'Subtract the seconds after SIGTERM from the seconds after SIGKILL.',
          'lab answer saved-seconds NUMBER, for example 14.2',
        ],
        'not-measured-yet': [
          'One of the two failovers has not happened in this lab yet.',
          'First do the two tasks that stop the scheduler with SIGKILL and SIGTERM.',
          'When both have passed, subtract the seconds in their verdicts.',
        ],
        'not-the-difference': [
          'Compare your answer with the verdicts of the first two tasks.',
          'Only the time without a leader counts: from the end of one leader until the next one acquires the lease.',
          'Subtract the seconds after SIGTERM from the seconds after SIGKILL, as the verdicts show them.',
        ],
        '*': ['Answer with a number of seconds, such as 14.2.'],
      },
    },
  ],
})

function endHints(
  component: 'kube-scheduler' | 'kube-controller-manager',
  fault: 'kill' | 'term',
  own: Record<string, string[]>,
): Record<string, string[]> {
  const solution = `Run lab ${fault} NODE/${component}, with the node that the lease names now.`
  const ask = `kubectl -n kube-system get lease ${component} shows the holder.`
  return {
    'leader-not-ended': ['Which of the three processes leads? Find out first.', ask, solution],
    'standby-ended': ['The process that you stopped was a standby.', ask, solution],
    'lease-deleted': [
      'The Lease only records which process leads. The leader itself continued.',
      'Stop the process that the lease names, and do not change the lease itself.',
      solution,
    ],
    'mirror-pod-deleted': [
      'A static Pod belongs to the kubelet of its node. You deleted only its mirror Pod in the API.',
      'Send the signal to the process on its node: from the map, with lab, or over ssh.',
      solution,
    ],
    'machine-lost': [
      'When a machine loses power, its API server and etcd member fail, too. This task is about a single process.',
      'Run lab power-on NODE, wait until the machine is back, then send the signal to one process.',
      solution,
    ],
    'no-takeover-yet': [
      'No standby learns directly that the leader has ended. The standbys watch the lease, and wait until it expires.',
      'After SIGKILL this takes 13 to 22 s. A released lease is taken within 4 s.',
      `Wait, and watch: kubectl -n kube-system get lease ${component} -w`,
    ],
    ...own,
    '*': [solution],
  }
}
