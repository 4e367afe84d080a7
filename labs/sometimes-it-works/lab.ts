/** An incident: one member of an external etcd cannot reach the leader, and every API server keeps using that member. */
import { defineIncident } from '../../src/grading/index.ts'
import { drawIncident } from './draw.ts'
import { moveLeader } from './members.ts'
import { saveOrders } from './orders.ts'
import { test } from './test-run.ts'

const OUTAGE_LASTS = ['End the outage first. The hints of the first task help with that.']
const ORDERS_LOST = [
  'A member without a leader gets no new writes, so its data is old. --force-new-cluster and a restore both go back to old data.',
  'Reset the lab. While two members have a quorum, you need neither.',
]
const TO_THE_MEMBER = [
  'Is one API server at fault, or something that all of them use? Ask each several times: time kubectl --server https://cp-1:6443 get namespace default',
  'Ask each etcd member: ssh etcd-1 etcdctl endpoint status --cluster -w table. Does the answer depend on where you ask?',
]
const MOVE_LEADER =
  'Make the member that reaches both others the leader. On the present leader: etcdctl member list, and etcdctl move-leader ID'
const TO_A_LEADER = [
  ...TO_THE_MEMBER,
  'One member has no leader, and the API servers keep sending requests to it. Stop that member, or give it a leader that it can reach. Do not stop another member: the quorum needs both.',
  MOVE_LEADER,
]
const ROUTE =
  'Every machine except the workstation forwards packets. On both ends of the bad link: ip route add ADDRESS-OF-THE-OTHER-END via ADDRESS-OF-W-1'
const ONE_MEMBER_EACH =
  'Give each API server a different member: on cp-1, leave only the address of etcd-1 in --etcd-servers in /etc/kubernetes/manifests/kube-apiserver.yaml. Wait until that server is ready, and continue with cp-2 and cp-3.'

export const lab = defineIncident({
  id: 'sometimes-it-works',
  title: 'Sometimes it works',
  module: 'incidents',
  minutes: 30,
  drawsFailure: true,
  topology: { controlPlanes: 3, workers: 1, etcd: 'external', balancers: 1 },
  async setup({ exec }) {
    await exec('workstation', ['kubectl', 'create', 'namespace', 'orders'])
  },
  alert: {
    name: 'KubeAPIErrorBudgetBurn',
    summary: 'Too many requests to the Kubernetes API fail or time out.',
  },
  story(seed) {
    const { leader, follower, lossPercent } = drawIncident(seed)
    return {
      trigger: `The link between ${leader} and ${follower} began to lose ${lossPercent} % of its packets, so ${follower} lost contact with the etcd leader.`,
      rootCause: `etcd kept its quorum, but each API server uses all three members in turn, and kept sending requests to ${follower}. No health check took that member out.`,
    }
  },
  async trigger(director) {
    const { leader, follower, lossPercent: amount } = drawIncident(director.seed)
    await director.until('the bad link', async () => {
      await moveLeader(director, leader)
      const link = { target: follower, from: [leader] }
      await director.fault({ fault: 'packet-loss', ...link, amount, hidden: true })
      return true
    })
  },
  meanwhile: (director) => saveOrders(director, () => director.passed('again')),
  test,
  engines: ['namespaces'],
  notOn: { kind: 'kind cannot arrange the machines of this lab, and lacks its fault' },
  tasks: [
    {
      id: 'serve',
      title: 'End the outage: every request to the API succeeds',
      points: 3,
      kind: 'do',
      hints: {
        'orders-lost': ORDERS_LOST,
        'requests-fail': TO_A_LEADER,
        '*': TO_A_LEADER,
      },
    },
    {
      id: 'cause',
      title: 'Where is the fault?',
      points: 1,
      kind: 'question',
      answerHelp: 'One or more names of machines, as lab nodes shows them.',
      hints: {
        '*': [
          ...TO_THE_MEMBER,
          'The member that had no leader may be healthy itself. What can it reach? Use ping -c 5 between each pair of members.',
          'Name both members between which packets are lost.',
        ],
      },
    },
    {
      id: 'complete',
      title: 'Leave the control plane complete, with all its data',
      points: 1,
      kind: 'do',
      hints: {
        'outage-lasts': OUTAGE_LASTS,
        'orders-lost': ORDERS_LOST,
        incomplete: [
          'Start again what you have stopped. If a member still has no leader, find out what it can reach: ping',
          'A reboot or new data does not help a member that cannot reach the leader. But it needs to reach only the leader.',
          MOVE_LEADER,
        ],
        '*': ['The task passes when all members and all API servers have worked for 8 s.'],
      },
    },
    {
      id: 'again',
      title: 'Make this outage impossible, and prove it with lab start',
      points: 3,
      kind: 'do',
      hints: {
        'outage-lasts': OUTAGE_LASTS,
        'orders-lost': ORDERS_LOST,
        'outage-repeated': [
          'You cannot keep a link from failing. But etcd had a quorum all the time, so why did users notice?',
          'An API server uses its members in turn, and skips only those to which it cannot connect. What in this cluster does ask whether a server is ready?',
          'The load balancer checks /readyz. With only one member, an API server is not ready while that member has no leader.',
          ONE_MEMBER_EACH,
        ],
        'no-spare': [
          'Two members are left. Can they reach each other?',
          'They need a path that avoids the bad link, and does not lead through the third member.',
          ROUTE,
        ],
        'test-running': ['Watch the members and the API servers on the map.'],
        '*': [
          'A failed test costs nothing, and its verdict says what is missing: lab start',
          'Two things are left: the next bad link must not reach the users, and the cluster must survive the loss of any member.',
          ONE_MEMBER_EACH,
          ROUTE,
        ],
      },
    },
  ],
})
