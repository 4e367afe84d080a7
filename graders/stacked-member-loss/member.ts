/** The loss of one etcd member, and its effect on the API server of its node. */
import {
  type GraderContext,
  type History,
  type Interval,
  type Verdict,
  isLeadingOn,
  anyHolds,
  apiServerReady,
  unobservable,
  componentDown,
  componentFrozen,
  componentUp,
  fail,
  holdsFor,
  inRotation,
  judge,
  leaderships,
  listed,
  lostLease,
  memberUp,
  overlaps,
  pass,
  seconds,
  soFar,
} from '../../src/grading/index.ts'

export const MANAGER = 'kube-controller-manager'
const CONTROL_PLANES = ['cp-1', 'cp-2', 'cp-3'] as const
const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-scheduler', MANAGER]
const BALANCER = 'lb-1'
/** How long the member must be stopped, in ms. After a crash, the kubelet restarts it within a second or two. */
const AWAY_MS = 5_000
/** How long the member must follow a leader, and its API server must be ready and in rotation, in ms. */
const BACK_MS = 2_000

/** The kubelet's grace period for a Pod, with some reserve, in ms. */
const ENDING_MS = 40_000

/**
 * A period in which a member was stopped or frozen on a node that had power. It begins when the member stopped serving
 * requests, which is seconds before its process exits. It ends when an etcd process is running again.
 */
export interface Loss extends Interval {
  readonly node: string
  readonly exitMs: number
  readonly evidence: readonly number[]
  /** Whether the leading controller manager was running on the node when the loss began. */
  readonly ledThere: boolean
}

/** Losses since the lab became ready, oldest first. */
export function losses(context: GraderContext): Loss[] {
  const { history } = context
  const ready = history.readyMs ?? Infinity
  const leads = leaderships(history, MANAGER)
  return CONTROL_PLANES.flatMap((node) => {
    const down = anyHolds(
      componentDown(history, node, 'etcd'),
      componentFrozen(history, node, 'etcd'),
    )
    return down.holding
      .filter(({ from }) => from >= ready && !lostPower(history, node, from))
      .map(({ from: exitMs, to }): Loss => {
        const from = servedUntil(history, node, exitMs)
        return {
          node,
          from,
          to,
          exitMs,
          evidence: down.evidence({ from: exitMs - 1, to: Math.min(to, exitMs + 1) }),
          ledThere: leads.some((one) => isLeadingOn(one, node, from)),
        }
      })
  }).sort((a, b) => a.from - b.from)
}

function servedUntil(history: History, node: string, exitMs: number): number {
  const last = memberUp(history, node).holding.findLast(({ from }) => from < exitMs)?.to ?? exitMs
  return last < exitMs && exitMs - last < ENDING_MS ? last : exitMs
}

function lostPower(history: History, node: string, ms: number): boolean {
  return history
    .processes({ node, component: 'etcd' })
    .some(({ exitMs, by }) => by === 'power' && exitMs !== null && Math.abs(exitMs - ms) < 1_000)
}

/** Losses that the task asks for: long enough, and on the leader's node, which kept its power. */
export function meantLosses(context: GraderContext): Loss[] {
  return losses(context).filter(
    ({ ledThere, from, to }) => ledThere && Math.min(to, context.now()) - from >= AWAY_MS,
  )
}

export function memberStopped(context: GraderContext): Verdict {
  const { history } = context
  const blind = unobservable(context, ['processes', 'leases'])
  for (const loss of meantLosses(context).filter((each) => !alsoStopped(context, each))) {
    const verdict = effectsOf(context, loss)
    if (verdict.status !== 'fail') return verdict
  }
  if (blind) return blind
  const last = losses(context).at(-1)
  const off = history.processes({ component: 'etcd' }).findLast(({ by }) => by === 'power')
  if (off && (off.exitMs ?? 0) > (last?.from ?? 0)) {
    return fail(
      'machine-lost',
      `${off.node} lost power, and everything on it stopped. Stop only the etcd member and leave its node running.`,
      off.evidence,
    )
  }
  if (!last) {
    return fail(
      'member-runs',
      'All three etcd members are running. Stop the one on the active controller manager’s node.',
    )
  }
  const also = alsoStopped(context, last)
  if (also) {
    return fail(
      'more-stopped',
      `etcd on ${last.node} stopped, but so did ${also}. Start everything again, and then stop only that member.`,
      last.evidence,
    )
  }
  if (!last.ledThere) {
    return fail(
      'no-leader-there',
      `etcd on ${last.node} stopped, but the active controller manager was on another node. Stop etcd on that node.`,
      last.evidence,
    )
  }
  return last.to < Infinity
    ? fail(
        'member-came-back',
        `etcd on ${last.node} came back after only ${seconds(last.to - last.from)} s. Stop it in a way that keeps the kubelet from restarting it.`,
        last.evidence,
      )
    : fail(
        'not-out-yet',
        `etcd on ${last.node} has stopped. Wait until the API server there is no longer ready and the load balancer takes it out of rotation.`,
        last.evidence,
      )
}

/**
 * Names another component of the control plane that was stopped when the loss had lasted long enough. A leader that has
 * given up its lease was not stopped by the learner.
 */
function alsoStopped({ history }: GraderContext, loss: Loss): string | undefined {
  const ms = loss.from + AWAY_MS
  const stopped = CONTROL_PLANES.flatMap((node) =>
    COMPONENTS.filter((component) => node !== loss.node || component !== 'etcd').flatMap(
      (component) =>
        history.processes({ node, component }).findLast(({ startMs }) => (startMs ?? 0) <= ms) ??
        [],
    ),
  ).find((run) => (run.exitMs ?? Infinity) <= ms && !lostLease(run))
  return stopped && `${stopped.component} on ${stopped.node}`
}

/** During the loss the API server must become unready and leave the rotation, while its process keeps running. */
function effectsOf({ history, now }: GraderContext, { node, from, to, evidence }: Loss): Verdict {
  // The member and the API server are not probed at the same moment, so the API server may be seen as unready shortly
  // before the loss.
  const window = { from: from - 1_000, to: Math.min(to, now()) }
  const ready = apiServerReady(history, node)
  const rotation = inRotation(history, BALANCER, node)
  const running = componentUp(history, node, 'kube-apiserver')
  const unready = firstEnd(ready.holding, window)
  const out = firstEnd(rotation.holding, window)
  const ran = running.holding.some((each) => each.from <= from && overlaps(each, window))
  if (unready === null || out === null || !ran) {
    return fail('not-out-yet', `etcd on ${node} has stopped.`, evidence)
  }
  return pass(
    `etcd on ${node} stopped. Its API server kept running, but was not ready after ${seconds(Math.max(0, unready - from))} s and out of rotation after ${seconds(Math.max(0, out - from))} s.`,
    [
      ...evidence,
      ...ready.evidence({ from: unready, to: unready }),
      ...rotation.evidence({ from: out, to: out }),
    ],
  )
}

/** The end of the first of the `holding` periods that ended in `window`, in ms; null if none did. */
function firstEnd(holding: readonly Interval[], window: Interval): number | null {
  return holding.find(({ to }) => to >= window.from && to <= window.to)?.to ?? null
}

export function broughtBack(context: GraderContext): Verdict {
  const { history } = context
  const blind = unobservable(context, ['processes', 'etcd'])
  const all = meantLosses(context)
  const ended = all.findLast(({ to }) => to < Infinity)
  const last = all.at(-1)
  if (!last) {
    return (
      blind ??
      fail(
        'stop-first',
        'etcd has not been stopped on the active controller manager’s node yet. Do that first.',
      )
    )
  }
  if (!ended) {
    return (
      blind ??
      fail('still-stopped', `etcd on ${last.node} is still stopped. Start it again.`, last.evidence)
    )
  }
  const { node, to } = ended
  const member = memberUp(history, node)
  const ready = apiServerReady(history, node)
  const rotation = inRotation(history, BALANCER, node)
  const since = { from: to, to: context.now() }
  for (const [fact, name] of [
    [member, 'its etcd member must be following a leader'],
    [ready, 'its API server must be ready'],
    [rotation, 'its API server must be in rotation'],
  ] as const) {
    const verdict = judge(
      holdsFor(fact.holding, BACK_MS, soFar(fact, since), fact.gaps, history.pauses()),
      {
        yes: () => pass(name),
        no: () =>
          fail(
            'not-back-yet',
            `etcd on ${node} is running again, but ${node} has not recovered yet: ${name}.`,
            ended.evidence,
          ),
      },
    )
    if (verdict.status !== 'pass') return verdict
  }
  const out = CONTROL_PLANES.filter(
    (each) => history.rotation(BALANCER).findLast(({ server }) => server === each)?.up !== true,
  )
  if (out.length > 0)
    return fail(
      'others-out',
      `${node} has recovered, but the load balancer has ${listed(out)} out of rotation. Bring all three API servers back.`,
    )
  return pass(
    `The etcd member on ${node} has rejoined the cluster, and all three API servers are in rotation.`,
    [...ended.evidence, ...ready.evidence({ from: since.to - BACK_MS, to: since.to })],
  )
}
