/** The three tasks of a drill. Their hints fit every failure, so that they do not give this one away. */
import type { TaskSpec } from '../../src/grading/index.ts'
import { BACKUP, PARTS } from './failures.ts'
import { ANSWER_POINTS } from './limits.ts'

const START = [
  'Run lab start. Drills run one at a time, so fix the current failure before you start the next.',
]
const FIND_PART = [
  'Go through steps 1 to 5 of the lesson in order: load balancers, API servers, etcd, nodes, Pods. Stop at the first one that looks different from the healthy cluster.',
  'An API server that responds but is not ready has usually lost its etcd member. A failing scheduler or controller manager can be a symptom of a broken API server. Also check kubectl -n kube-system get pods for a missing Pod.',
  `To compare every node with its backup, run: for node in lb-1 lb-2 cp-1 cp-2 cp-3 w-1 w-2; do echo "== $node"; ssh $node tar -dPf ${BACKUP}; done`,
]
const FIND_CULPRIT = [
  'The component logs why it cannot start. On its node, use crictl ps -a and crictl logs ID for a static Pod, and journalctl -u haproxy or journalctl -u kubelet otherwise. Ignore a kubelet’s error about bootstrap-kubelet.conf, which exists only while a node joins. The line above that error gives the root cause.',
  'If a static Pod has no container at all, look for its manifest: ls /etc/kubernetes/manifests',
  `On the node, tar -dPf ${BACKUP} names the damaged file. If it is missing, answer with its name. Otherwise tar -xPOf ${BACKUP} FILE | diff - FILE shows the misspelt setting: answer with that.`,
]
const RESTORE = `On the node, tar -dPf ${BACKUP} names the damaged file, and tar -xPf ${BACKUP} FILE restores it. Then run systemctl restart haproxy on a load balancer, or systemctl restart kubelet on any other node.`
const READ_TIMELINE = [
  'Look at the timeline between this drill’s marker and your fix. Four lanes matter: writes, the scheduler, the controller manager and web.',
  'Add up how long writes or requests to web failed, or no running process held the Lease. Losing a standby, or one server out of three, is not downtime by itself.',
  'List everything that was down for 2 s or more, such as "writes web", or answer "nothing". lab evidence shows the same events as the timeline, with exact times.',
]
const NO_TRIES = [
  'This task can no longer earn points. You can still fix the failure and continue with the next drill. lab reset restarts all drills.',
]

export function tasksOfDrill(number: number): TaskSpec[] {
  return [
    {
      id: `what-${number}`,
      title: `Drill ${number}: what failed, on which node, and why?`,
      points: ANSWER_POINTS,
      kind: 'question',
      hints: {
        'not-started': START,
        'unclear-answer': [
          `Answer with three words: the node, the component (${PARTS.join(', ')}), and the misspelt setting or the missing file. For example: cp-1 etcd server.crt`,
        ],
        'not-what-failed': FIND_PART,
        'not-the-culprit': FIND_CULPRIT,
        'no-tries-left': NO_TRIES,
        '*': [...FIND_PART.slice(0, -1), ...FIND_CULPRIT.slice(0, -1), ...FIND_PART.slice(-1)],
      },
    },
    {
      id: `repair-${number}`,
      title: `Drill ${number}: fix it`,
      points: 2,
      kind: 'do',
      hints: {
        'not-started': START,
        'not-repaired': [
          'A restart alone does not help, because a file on the node is damaged or missing. Find that file first.',
          'Correct the setting with an editor, or restore the file from the backup. After repeated failures, the kubelet backs off for up to five minutes and systemd gives up.',
          RESTORE,
        ],
        'acts-without-lease': [
          'The component is running again, but without leader election. Two instances could now be active at once.',
          `Set --leader-elect=true in its manifest, or restore the manifest: tar -xPf ${BACKUP} FILE`,
        ],
        'setting-dropped': [
          'Without the setting, the component uses its default, so it may behave differently from its peers. Copy the line from a healthy node.',
          RESTORE,
        ],
        'not-healthy-yet': [
          'The verdict lists what is still missing. A new leader or a restarted Pod can take 20 s.',
          'Revert any changes you made while troubleshooting: power nodes on, start units, uncordon workers.',
        ],
        '*': [RESTORE],
      },
    },
    {
      id: `cost-${number}`,
      title: `Drill ${number}: what was down for 2 s or more?`,
      points: ANSWER_POINTS,
      kind: 'question',
      hints: {
        'not-started': START,
        'not-over-yet': ['You can only measure the impact once the failure is over. Fix it first.'],
        'not-the-cost': READ_TIMELINE,
        'no-tries-left': NO_TRIES,
        '*': READ_TIMELINE,
      },
    },
  ]
}
