import { defineLab } from '../../src/grading/index.ts'
import { playGames } from './game.ts'
import { FULL_MINUTES, INSTRUCTOR_FAULTS, TASK_POINTS } from './limits.ts'
import { setup } from './setup.ts'

const AGAIN = 'When this game is over, fix whatever is still broken and run lab start again.'
const SERVERS =
  'In /etc/haproxy/haproxy.cfg, the kube-apiservers backend needs a line for each of cp-1, cp-2 and cp-3, on both load balancers. Then run systemctl reload haproxy on both.'
const STANDBY =
  'Copy /etc/haproxy/haproxy.cfg from lb-1 to lb-2. On lb-2, run systemctl reload haproxy and systemctl enable --now keepalived.'
const SPREAD =
  'Give web two replicas, a topology spread constraint over kubernetes.io/hostname, and a readinessProbe on /readyz. Give its Service externalTrafficPolicy: Local.'
const REPLACE =
  'On a healthy node, run etcdctl member remove ID. On the broken node, move etcd.yaml out of /etc/kubernetes/manifests, delete /var/lib/etcd/member, and add --initial-cluster-state=existing to the manifest. Run etcdctl member add NAME --learner --peer-urls=URL, move the manifest back, and run etcdctl member promote ID.'

/** The hints for verdicts that every task can have. */
const GAME = {
  playing: [
    'The game is running. Watch the map, and fix anything that stays broken before the next fault arrives.',
    'lab evidence --kind note shows what has happened. Bring a powered-off node back with lab power-on NODE.',
    `A member that has lost its data must be replaced. ${REPLACE}`,
  ],
  'ended-early': [
    'The game ended because acknowledged orders had disappeared. The hints for the last task explain why.',
    AGAIN,
  ],
  'too-few-faults': [
    `In instructor mode, the lab injects no faults itself. The game counts only if your instructor injects at least ${INSTRUCTOR_FAULTS}.`,
    'To play alone, run lab start with no arguments.',
  ],
}
const BALANCER_LOST = [
  'The API and the application share one virtual IP. Which host takes it over, and can that host do everything the first one did?',
  'Compare the two load balancers: check systemctl status keepalived and /etc/haproxy/haproxy.cfg.',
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
      title: 'Keep write downtime within budget',
      points: TASK_POINTS,
      kind: 'do',
      hints: {
        ...GAME,
        'not-started': [
          'Follow a write from kubectl to etcd. Which hop is a single point of failure?',
          'Read /etc/haproxy/haproxy.cfg on both load balancers, and check where keepalived runs.',
          `${SERVERS} ${STANDBY} Then run lab start.`,
        ],
        'balancer-lost': BALANCER_LOST,
        'control-plane-lost': [
          'etcd kept its quorum, so other API servers could have taken the writes. Did the load balancer send any to them?',
          'Read the kube-apiservers backend in /etc/haproxy/haproxy.cfg, on both load balancers.',
          `${SERVERS} ${AGAIN}`,
        ],
        'quorum-lost': [
          'Two etcd members were down at the same time. Was one of them still broken from an earlier fault?',
          'Power on a control plane node as soon as you can. A member that has lost its data will not recover by itself, so replace it before the next fault.',
          `${REPLACE} ${AGAIN}`,
        ],
        '*': [
          'On the timeline, find the longest red stretch in the "writes via lb" lane and see what happened just before it. Your own changes during the game also count.',
          `${SERVERS} ${STANDBY}`,
        ],
      },
    },
    {
      id: 'application',
      title: 'Keep application downtime within budget',
      points: TASK_POINTS,
      kind: 'do',
      hints: {
        ...GAME,
        'not-started': [
          'Follow a request from http://lb/ to a Pod. Which hop is a single point of failure?',
          'Look at kubectl get pods -o wide, the web Service, and the web frontend on both load balancers.',
          `${SPREAD} ${STANDBY} Then run lab start.`,
        ],
        'balancer-lost': BALANCER_LOST,
        'worker-lost': [
          'Did the other worker have a ready web Pod? Did it send requests to the Pods on the lost worker?',
          'The cluster takes about 50 s to detect a lost worker. The load balancer takes about a second, but that helps only if each worker serves requests from its own Pods.',
          `${SPREAD} ${AGAIN}`,
        ],
        'answered-by-others': [
          'Responses must come from application Pods. An error page with status 200 does not help users.',
          `Point the load balancers at the workers again. ${AGAIN}`,
        ],
        '*': [
          'On the timeline, find the longest red stretch in the web lane and see what happened just before it. Your own changes during the game also count.',
          `${SPREAD} ${STANDBY}`,
        ],
      },
    },
    {
      id: 'nothing-lost',
      title: 'Do not lose any acknowledged writes',
      points: TASK_POINTS,
      kind: 'do',
      hints: {
        ...GAME,
        'not-started': [
          'One etcd member will lose its data. Write down the commands to replace it before you start.',
          `${REPLACE} Run lab start when you have these commands ready.`,
        ],
        'member-silent': [
          'The orders are read from all three members, so each must be running and able to vote.',
          'Power on every control plane node. etcdctl member list -w table shows whether a member is still a learner.',
          REPLACE,
        ],
        'writes-lost': [
          'Did you restore a snapshot, or delete orders? A restore takes the whole cluster back to the time of its snapshot.',
          'As long as a majority of the members has its data, you need no backup. Replace the broken member: it copies everything from the leader.',
          `${REPLACE} ${AGAIN}`,
        ],
        'nothing-written': [
          'The orders are ConfigMaps in the orders namespace. Does it exist, and does it accept new ConfigMaps?',
          `Run kubectl create namespace orders. ${AGAIN}`,
        ],
        '*': [
          `Replace a member that has lost its data instead of restoring a snapshot. ${REPLACE}`,
        ],
      },
    },
  ],
})
