/** The tasks and their hints. No title names the cause. */
import type { TaskSpec } from '../../src/grading/index.ts'

const FIND = [
  'Is every API server equally slow? Time a write at each one: time kubectl -s https://cp-1:6443 annotate --overwrite namespace default test=$RANDOM',
  "What is the slowest server waiting for? Look for warnings in the logs on its node, for example: ssh cp-1 'crictl logs --tail 20 $(crictl ps -q --name etcd)'",
  "Compare the etcd members. Read these counters twice, a few seconds apart. The change in the sum divided by the change in the count is the mean fsync time, which should be below 0.01 s: ssh cp-1 'curl -s 127.0.0.1:2381/metrics | grep -E wal_fsync_duration_seconds_[sc]'",
]
const WAY_OUT = [
  'You cannot fix the disk, but you can route around it. Users wait for it if its member is the etcd leader, or if they reach the API server on the same node.',
  'Which member is the leader? ssh cp-1 etcdctl endpoint status --cluster -w table. If it is the slow one, run this on its node: etcdctl move-leader ID-OF-ANOTHER-MEMBER',
  "The load balancer only checks that the port is open, so take the server out of rotation yourself: ssh lb-1 'echo disable server kube-apiservers/NODE | socat - /var/lib/haproxy/admin.sock'",
  'The verdict names each slow server that is still in rotation. A backup server counts, but one with weight 0 does not.',
  'Taking a server out of rotation helps only the load balancer’s clients, which is all this task checks. Pods use the kubernetes Service. To help them, stop that API server: move kube-apiserver.yaml out of /etc/kubernetes/manifests.',
]
const NOT_OVER = ['Finish the first two tasks before this one. See their hints.']
const WATCHDOG = [
  'Any disk can become slow. Automate what you did by hand: measure fsync times, and take the slow member out of the write path.',
  'On each control plane node, run a loop that reads the sum and the count of etcd_disk_wal_fsync_duration_seconds from 127.0.0.1:2381/metrics every 3 s. If the new syncs took more than 0.1 s on average, move etcd.yaml out of /etc/kubernetes/manifests.',
  'The load balancer must detect the stopped member. Have it check /readyz, as in the lesson on active-active API servers.',
  'The next page has a watchdog like this, and the commands to install it.',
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
        'A restarted server gets no requests for a while. Do writes slow down again once it is back?',
      ],
    },
  },
  {
    id: 'cause',
    title: 'What is at fault, and where?',
    points: 1,
    kind: 'question',
    answerHelp: 'A host name, and a word or two for what is wrong there.',
    hints: { '*': [...FIND, 'Answer with the node whose syncs are slow, and the word disk.'] },
  },
  {
    id: 'complete',
    title: 'Revert your emergency measures',
    points: 1,
    kind: 'do',
    hints: {
      'outage-lasts': NOT_OVER,
      'incident-lasts': NOT_OVER,
      'member-missing': [
        'If you stopped the member, put its manifest back in /etc/kubernetes/manifests.',
        'If you removed the member, add it again with an empty data directory and --initial-cluster-state=existing, as in the lesson on replacing a member.',
      ],
      'no-syncs': [
        'Remove --unsafe-no-fsync from /etc/kubernetes/manifests/etcd.yaml on that node.',
      ],
      'write-lost': [
        'Restoring a snapshot loses all later writes. This outage does not need a restore, because no data is damaged.',
      ],
      '*': [
        "Which servers are in rotation? ssh lb-1 'echo show stat | socat - /var/lib/haproxy/admin.sock | cut -d, -f2,18'",
        'Send enable server kube-apiservers/NODE to that socket, or revert your changes in /etc/haproxy/haproxy.cfg or /etc/kubernetes/manifests.',
      ],
    },
  },
  {
    id: 'again',
    title: 'Protect users from a recurrence, and prove it with lab start',
    points: 3,
    kind: 'do',
    hints: {
      'outage-lasts': NOT_OVER,
      'still-slow': [
        'The test slows down the leader. Leadership must move, and the API server on the slow node must stop getting requests. You need both.',
        ...WATCHDOG,
      ],
      'writes-stopped': [
        'etcd needs two of its three members, and the load balancer needs one server. Slow writes are better than none.',
        'Have your script stop its member only if the other two pass etcdctl endpoint health.',
      ],
      'test-running': ['Watch the writes and the etcd leader on the timeline.'],
      '*': WATCHDOG,
    },
  },
]
