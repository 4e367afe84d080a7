import { defineLab } from '../../src/grading/index.ts'
import { playGames } from './game.ts'
import { FULL_MINUTES, INSTRUCTOR_FAULTS, TASK_POINTS } from './limits.ts'
import { setup } from './setup.ts'

const AGAIN = 'When this game is over, repair what is still broken, and run lab start again.'
const SERVERS =
  'In /etc/haproxy/haproxy.cfg, the backend kube-apiservers needs a line for each of cp-1, cp-2 and cp-3, on both balancers. Then run systemctl reload haproxy on both.'
const STANDBY =
  'Copy /etc/haproxy/haproxy.cfg from lb-1 to lb-2. On lb-2, run systemctl reload haproxy and systemctl enable --now keepalived.'
const SPREAD =
  'Give web two replicas, a topology spread constraint over kubernetes.io/hostname, and a readinessProbe on /readyz. Give its Service externalTrafficPolicy: Local.'
const REPLACE =
  'On a healthy node, run etcdctl member remove ID. On the broken node, move etcd.yaml out of /etc/kubernetes/manifests, delete /var/lib/etcd/member, and add --initial-cluster-state=existing to the manifest. Run etcdctl member add NAME --learner --peer-urls=URL, move the manifest back, and run etcdctl member promote ID.'

/** The hints for verdicts that every task can have. */
const GAME = {
  playing: [
    'The game is running. Watch the map, and repair what stays broken before the next fault comes.',
    'lab evidence --kind note shows what has happened. A machine without power needs lab power-on NODE.',
    `A member that has lost its data must be replaced. ${REPLACE}`,
  ],
  'ended-early': [
    'The game ended because acknowledged orders had disappeared. The hints of the last task explain why.',
    AGAIN,
  ],
  'too-few-faults': [
    `With the word instructor, the lab injects no faults itself. The game counts only if an instructor of your class injects at least ${INSTRUCTOR_FAULTS}.`,
    'To play alone, run lab start without that word.',
  ],
}
const BALANCER_LOST = [
  'The endpoint and the site share one address. Which machine takes that address over, and can it do everything that the first one did?',
  'Compare the two balancers: systemctl status keepalived, and /etc/haproxy/haproxy.cfg.',
  `${STANDBY} ${AGAIN}`,
]

export const lab = defineLab({
  id: 'game-day',
  title: 'Game day',
  module: 'production',
  minutes: 30 + FULL_MINUTES,
  drawsFailure: true,
  topology: { controlPlanes: 3, workers: 2, etcd: 'stacked', balancers: 2 },
  addons: ['kube-proxy'],
  probes: [{ name: 'web', url: 'http://lb/', everyMs: 200 }],
  setup,
  direct: playGames,
  recordsSteps: true,
  engines: ['namespaces'],
  notOn: { kind: 'kind sets up one load balancer, and this lab has two that share an address' },
  tasks: [
    {
      id: 'writes',
      title: 'Keep the downtime of writes within its budget',
      points: TASK_POINTS,
      kind: 'do',
      hints: {
        ...GAME,
        'not-started': [
          'Follow a write from kubectl to etcd. Which part on its way has no working spare?',
          'Read /etc/haproxy/haproxy.cfg on both balancers, and check where keepalived runs.',
          `${SERVERS} ${STANDBY} Then run lab start.`,
        ],
        'balancer-lost': BALANCER_LOST,
        'control-plane-lost': [
          'etcd kept its quorum, so other API servers could have taken the writes. Did the balancer send any to them?',
          'Read the backend kube-apiservers in /etc/haproxy/haproxy.cfg, on both balancers.',
          `${SERVERS} ${AGAIN}`,
        ],
        'quorum-lost': [
          'Two etcd members were missing at the same time. Was one of them still broken from an earlier fault?',
          'Power on a control plane node as soon as you can. A member that has lost its data does not return by itself: replace it before the next fault.',
          `${REPLACE} ${AGAIN}`,
        ],
        '*': [
          'On the timeline, find the longest red part of the lane "writes via lb", and what happened just before it. Your own changes during the game count, too.',
          `${SERVERS} ${STANDBY}`,
        ],
      },
    },
    {
      id: 'application',
      title: 'Keep the downtime of the application within its budget',
      points: TASK_POINTS,
      kind: 'do',
      hints: {
        ...GAME,
        'not-started': [
          'Follow a request from http://lb/ to a Pod. Which part on its way has no working spare?',
          'Look at kubectl get pods -o wide, at the Service web, and at the frontend web on both balancers.',
          `${SPREAD} ${STANDBY} Then run lab start.`,
        ],
        'balancer-lost': BALANCER_LOST,
        'worker-lost': [
          'Did the other worker run a ready Pod of web? Did it send requests to the Pods on the lost worker?',
          'The cluster needs about 50 s to notice a lost worker. The balancer needs about a second, but that helps only if each worker answers from its own Pods.',
          `${SPREAD} ${AGAIN}`,
        ],
        'answered-by-others': [
          'The answers must come from Pods of the application. An error page with the status 200 does not help its users.',
          `Let the balancers forward to the workers again. ${AGAIN}`,
        ],
        '*': [
          'On the timeline, find the longest red part of the lane of web, and what happened just before it. Your own changes during the game count, too.',
          `${SPREAD} ${STANDBY}`,
        ],
      },
    },
    {
      id: 'nothing-lost',
      title: 'Lose no acknowledged write',
      points: TASK_POINTS,
      kind: 'do',
      hints: {
        ...GAME,
        'not-started': [
          'One etcd member will lose its data. Write down the commands for its repair before you start.',
          `${REPLACE} Run lab start when you have these commands ready.`,
        ],
        'member-silent': [
          'The orders are read from all three members, so each of them must be running and have a vote.',
          'Power on every control plane node. etcdctl member list -w table shows whether a member is still a learner.',
          REPLACE,
        ],
        'writes-lost': [
          'Did you restore a snapshot, or delete orders? A restore takes the whole cluster back to the time of its snapshot.',
          'As long as a majority of the members has its data, you need no backup. Replace the broken member: it copies everything from the leader.',
          `${REPLACE} ${AGAIN}`,
        ],
        'nothing-written': [
          'The orders are ConfigMaps in the namespace orders. Does it exist, and does it accept new ConfigMaps?',
          `Run kubectl create namespace orders. ${AGAIN}`,
        ],
        '*': [`Replace a member that has lost its data, and restore no snapshot. ${REPLACE}`],
      },
    },
  ],
})
