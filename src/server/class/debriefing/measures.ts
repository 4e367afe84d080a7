/**
 * The times that labs measure, with what their lessons say about them. The seconds are read from the verdict, so the
 * projector shows the number that the learner saw. `measures.test.ts` fails if a grader's sentence no longer matches.
 */
import type { LaneId, Theory } from '../../../wire/debriefing-api.ts'
import type { Cause } from './log-lines.ts'

export interface Measure {
  readonly id: string
  readonly task: string
  readonly title: string
  /** Matches the message of the pass, with the groups `node` and `seconds`. Without `seconds`, the time is 0. */
  readonly verdict: RegExp
  /** The event from which the time counts, in words and as a test of a line. */
  readonly fault: string
  readonly isFault: (line: Cause, node: string) => boolean
  readonly theory: Theory
  readonly lanes: readonly LaneId[]
}

const NODE = String.raw`(?<node>(?:cp|w|lb)-\d)`
const SECONDS = String.raw`(?<seconds>\d{1,5}\.\d) s`
/** In `text`, `…` stands for any words. */
const sentence = (text: string) =>
  new RegExp(text.replace('NODE', NODE).replace('SECONDS', SECONDS).replaceAll('…', '.{0,300}?'))

type IsFault = Measure['isFault']
const exitOf =
  (component: string): IsFault =>
  (line, node) =>
    line.kind === 'process' && line.node === node && line.component === component
const faultOn: IsFault = (line, node) =>
  line.kind === 'fault' && line.phase === 'begin' && line.target.split('/')[0] === node
/** A process that was ended by hand leaves no line of a fault. */
const serverLost: IsFault = (line, node) =>
  faultOn(line, node) || exitOf('kube-apiserver')(line, node)
/** A member that is stopped cleanly exits many seconds after its last answer. */
const memberLost: IsFault = (line, node) => line.kind === 'etcd' && line.member === node

const SCHEDULER = 'lease/kube-system/kube-scheduler'
const MANAGER = 'lease/kube-system/kube-controller-manager'

const crash = (task: string, name: string, component: string, lane: LaneId): Measure => ({
  id: `${component}-killed`,
  task,
  title: `Time without a leading ${name} after SIGKILL`,
  verdict: sentence(', NODE_…was killed with SIGKILL[.] SECONDS later'),
  fault: 'SIGKILL',
  isFault: exitOf(component),
  theory: {
    from: 13,
    to: 22,
    median: 16.5,
    why: 'The standbys wait until the lease has not changed for 15 s, and they check it every 2 to 4.4 s.',
  },
  lanes: [lane, 'writes'],
})

const release = (task: string): Measure => ({
  id: 'kube-scheduler-released',
  task,
  title: 'Time without a leading scheduler after SIGTERM',
  verdict: sentence(', NODE_…released its lease and ended[.] SECONDS later'),
  fault: 'SIGTERM',
  isFault: (line) => line.kind === 'lease' && line.name === 'kube-scheduler',
  theory: {
    from: 0,
    to: 4.4,
    median: 0.9,
    why: 'The scheduler releases its lease before it exits. A standby finds the free lease at its next check.',
  },
  lanes: [SCHEDULER, 'writes'],
})

const GIVES_UP = {
  id: 'gives-up',
  title: 'Time until the leading controller manager gives up',
  theory: {
    from: 10,
    to: 12,
    why: 'The leader begins its next renewal within 2 s, and keeps trying for 10 s.',
  },
  lanes: [MANAGER, 'apis'],
} as const

const ELECTION =
  'If the lost member was the leader, the other two elect a new one in a second or two.'

const MEASURES: Readonly<Record<string, readonly Measure[]>> = {
  tour: [
    {
      id: 'restart',
      task: 'kill-and-return',
      title: 'Time until the kubelet restarts a killed process',
      verdict: sentence(' on NODE …The kubelet restarted it (?:SECONDS later|immediately)'),
      fault: 'kill',
      isFault: faultOn,
      theory: {
        from: 0,
        to: 2,
        why: 'The kubelet restarts a process at once. If the process ends again, the kubelet waits 10 s, then 20 s.',
      },
      lanes: [],
    },
  ],
  'single-control-plane': [
    {
      id: 'replaced',
      task: 'healed',
      title: 'Time until the lost Pod is replaced, once cp-1 is on again',
      verdict: sentence('ready SECONDS after cp-1 was powered on again, …after NODE was lost'),
      fault: 'cp-1 on',
      isFault: (line) => line.kind === 'fault' && line.phase === 'end' && line.target === 'cp-1',
      theory: {
        from: 45,
        to: 60,
        why: 'The control plane starts. Then three timers run: 15 s for the lease, 20 s for the node, 10 s for the Pod.',
      },
      lanes: ['nodes', 'app/web'],
    },
  ],
  'api-load-balancer': [
    {
      id: 'writes',
      task: 'lose-one',
      title: 'Longest pause in writes when an API server is lost',
      verdict: sentence('^NODE was lost…failed for SECONDS'),
      fault: 'server lost',
      isFault: serverLost,
      theory: {
        from: 0,
        to: 3,
        why: 'The other two servers are already working. Only clients of the lost server wait, until the balancer marks it as down.',
      },
      lanes: ['apis', 'writes'],
    },
  ],
  'balancer-pair': [
    {
      id: 'writes',
      task: 'failover',
      title: 'Pause in writes when the active balancer is lost',
      verdict: sentence('^NODE was lost…failed for SECONDS'),
      fault: 'balancer lost',
      isFault: faultOn,
      theory: {
        from: 3,
        to: 6,
        why: 'The standby waits for three missed messages, one per second. Then the clients have to connect again.',
      },
      lanes: ['address', 'writes'],
    },
  ],
  'lease-holders': [
    release('move-the-lease'),
    crash('move-the-lease', 'scheduler', 'kube-scheduler', SCHEDULER),
  ],
  'failover-timing': [
    crash('kill-scheduler', 'scheduler', 'kube-scheduler', SCHEDULER),
    release('term-scheduler'),
    crash('kill-controller-manager', 'controller manager', 'kube-controller-manager', MANAGER),
  ],
  'partitioned-leader': [
    {
      ...GIVES_UP,
      task: 'cut-off',
      verdict: sentence('^NODE was cut off…gave up SECONDS later'),
      fault: 'cut off',
      isFault: faultOn,
    },
  ],
  'stacked-member-loss': [
    {
      ...GIVES_UP,
      task: 'lease-moves',
      verdict: sentence('member on NODE,…gave up SECONDS after'),
      fault: 'member lost',
      isFault: memberLost,
    },
  ],
  'etcd-quorum': [
    {
      id: 'writes',
      task: 'lose-one',
      title: 'Pause in writes when one of three etcd members is lost',
      verdict: sentence('while NODE was lost…interrupted for SECONDS'),
      fault: 'member lost',
      isFault: memberLost,
      theory: { from: 0, to: 2, why: `Two members are a majority. ${ELECTION}` },
      lanes: ['apis', 'writes'],
    },
  ],
  'two-members': [
    {
      id: 'writes',
      task: 'lose-one-again',
      title: 'Longest pause in writes when one of three nodes loses power',
      verdict: sentence('^NODE was off, and no write waited for longer than SECONDS'),
      fault: 'power off',
      isFault: faultOn,
      theory: { from: 0, to: 6, why: `The balancer has to notice the loss. ${ELECTION}` },
      lanes: ['apis', 'writes'],
    },
  ],
  'node-loss': [
    {
      id: 'noticed',
      task: 'noticed',
      title: 'Time until the cluster notices a dead worker',
      verdict: sentence('NODE became NotReady SECONDS after it lost power'),
      fault: 'power off',
      isFault: faultOn,
      theory: {
        from: 10,
        to: 25,
        why: 'The grace period of 20 s counts from the last heartbeat, up to 10 s before the loss. The controller checks every 5 s.',
      },
      lanes: ['nodes', 'app/web'],
    },
    {
      id: 'replaced',
      task: 'healed',
      title: 'Time until the Pod of a dead worker is replaced',
      verdict: sentence('^NODE was lost while it ran … SECONDS later'),
      fault: 'power off',
      isFault: faultOn,
      theory: {
        from: 26,
        to: 41,
        why: 'The cluster notices the loss after 10 to 25 s. The lesson’s toleration adds 10 s, and a new Pod needs 6 s.',
      },
      lanes: ['workloads/default', 'app/web'],
    },
  ],
}

export const MEASURED_LABS: readonly string[] = Object.keys(MEASURES)

export const measuresOf = (lab: string): readonly Measure[] =>
  Object.hasOwn(MEASURES, lab) ? (MEASURES[lab] ?? []) : []

/** The time in the message of a pass, and its node; undefined if the task has passed in another way. */
export function timeIn({ verdict }: Measure, message: string) {
  const { node, seconds = '0' } = verdict.exec(message)?.groups ?? {}
  return node === undefined ? undefined : { node, seconds: Number(seconds) }
}
