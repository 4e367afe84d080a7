/** The tasks and their hints. No title names the cause. */
import type { TaskSpec } from '../../src/grading/index.ts'

const FIND = [
  'Is every API server equally slow? Time a write at each one: time kubectl -s https://cp-1:6443 annotate --overwrite namespace default test=$RANDOM',
  "What does the slowest server wait for? Read the warnings of the programs on its node, for example: ssh cp-1 'crictl logs --tail 20 $(crictl ps -q --name etcd)'",
  "Compare the members of etcd. The sum divided by the count is the time of one sync, and should be below 0.01 s: ssh cp-1 'curl -s 127.0.0.1:2381/metrics | grep -E wal_fsync_duration_seconds_[sc]'",
]
const WAY_OUT = [
  'You cannot repair the disk, but users need not wait for it. They wait if its member leads etcd, and if they reach the API server beside it.',
  'Who leads? ssh cp-1 etcdctl endpoint status --cluster -w table. If the slow member does, run this on its node: etcdctl move-leader ID-OF-ANOTHER-MEMBER',
  "The balancer checks only whether a port is open, so take the server out yourself: ssh lb-1 'echo disable server kube-apiservers/NODE | socat - /var/lib/haproxy/admin.sock'",
  'The verdict names each slow server that is still in rotation. A server that is marked as backup counts, and one with weight 0 does not.',
]
const NOT_OVER = ['Solve the first two tasks first. Their hints help with that.']
const WATCHDOG = [
  'A disk can always become slow. Let a program do what you did by hand: measure the syncs, and take the slow member out of the path of the writes.',
  'On each control plane node, run a loop that reads the sum and the count of etcd_disk_wal_fsync_duration_seconds from 127.0.0.1:2381/metrics every 3 s. If the new syncs took more than 0.1 s on average, move etcd.yaml out of /etc/kubernetes/manifests.',
  'The balancer must notice the stopped member. Let it ask for /readyz, as in the lesson on active-active API servers.',
  'The next page has such a watchdog, and the commands that install it.',
]

export const tasks: readonly TaskSpec[] = [
  {
    id: 'serve',
    title: 'End the outage: the API is fast again',
    points: 3,
    kind: 'do',
    hints: {
      'writes-slow': [...FIND, ...WAY_OUT],
      '*': [
        'A program that restarts gets no requests for a while. Does the slowness return with it?',
      ],
    },
  },
  {
    id: 'cause',
    title: 'What is at fault, and where?',
    points: 1,
    kind: 'question',
    answerHelp: 'The name of a machine, and a word or two for what is wrong there.',
    hints: { '*': [...FIND, 'Answer with the node whose syncs are slow, and the word disk.'] },
  },
  {
    id: 'complete',
    title: 'Take back every emergency measure',
    points: 1,
    kind: 'do',
    hints: {
      'outage-lasts': NOT_OVER,
      'incident-lasts': NOT_OVER,
      'member-missing': [
        'If you have stopped the member, put its manifest back into /etc/kubernetes/manifests.',
        'If you have removed the member, add it again with an empty data directory and --initial-cluster-state=existing, as in the lesson on replacing a member.',
      ],
      'no-syncs': [
        'Remove --unsafe-no-fsync from /etc/kubernetes/manifests/etcd.yaml on that node.',
      ],
      'write-lost': [
        'A snapshot lacks all later writes. This outage needs no restore, because no data is damaged.',
      ],
      '*': [
        "Which servers are in rotation? ssh lb-1 'echo show stat | socat - /var/lib/haproxy/admin.sock | cut -d, -f2,18'",
        'Send enable server kube-apiservers/NODE to that socket, or undo what you have changed in /etc/haproxy/haproxy.cfg or /etc/kubernetes/manifests.',
      ],
    },
  },
  {
    id: 'again',
    title: 'Protect the users from a repetition, and prove it with lab start',
    points: 3,
    kind: 'do',
    hints: {
      'outage-lasts': NOT_OVER,
      'still-slow': [
        'The test slows down the leader. The leadership must move, and the API server beside the slow member must get no more requests. One of the two is not enough.',
        ...WATCHDOG,
      ],
      'writes-stopped': [
        'etcd needs two of its three members, and the balancer needs one server. Slow writes are better than none.',
        'Let your program stop its member only if both others pass etcdctl endpoint health.',
      ],
      'test-running': ['Watch the writes and the leader of etcd on the timeline.'],
      '*': WATCHDOG,
    },
  },
]
