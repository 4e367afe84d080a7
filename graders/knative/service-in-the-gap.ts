/**
 * Checks a Knative Service that was created while no controller led: all its parts must be
 * created after the takeover.
 */
import {
  type GraderContext,
  type Observed,
  type Verdict,
  unobservable,
  fail,
  pass,
  seconds,
  unanswered,
} from '../../src/grading/index.ts'
import { type EndedController, controllerTurns, endedControllers, linesOf } from './elections.ts'

const API = '/apis/serving.knative.dev/v1'
/**
 * Kubernetes rounds timestamps down to whole seconds, so an event may be up to this much later than its timestamp, in
 * ms.
 */
const STAMP_MS = 1000
/**
 * The shortest time without a leader that is judged, in ms. After clean exits, this time is often shorter. Timestamps
 * in whole seconds then do not show which leader created the parts of a Service.
 */
const LEAST_GAP_MS = 2 * STAMP_MS
/**
 * On a busy machine, the exit of a killed controller is recorded up to this much later than its last action, in ms. A
 * Service from before the kill still fails, because that controller has then created its Configuration.
 */
const LATE_EXIT_MS = 2000
/** A leading controller creates the parts of a Service well within this time, in ms. */
const PARTS_AFTER_TAKEOVER_MS = 30_000
const LEASE = /\.service\.reconciler\./

interface Made {
  readonly metadata: {
    readonly name: string
    readonly namespace: string
    readonly uid: string
    readonly creationTimestamp: string
    readonly ownerReferences?: readonly { readonly uid: string }[]
  }
}
interface List {
  readonly items: readonly Made[]
}

/**
 * Judges the task `work-resumes`. Codes: `no-service`, `made-while-acting`, `waiting-for-takeover`, `not-reconciled`.
 */
export async function serviceInTheGap(context: GraderContext): Promise<Verdict> {
  const { history, query, signal } = context
  const lists: Observed<List>[] = []
  for (const kind of ['services', 'configurations', 'routes', 'revisions'])
    lists.push(await query.get<List>(`${API}/${kind}`, signal))
  const silent = lists.find((list) => !list.ok)
  if (silent && !silent.ok) return unanswered(silent)
  const [services = [], configurations = [], routes = [], revisions = []] = lists.map((list) =>
    list.ok ? list.value.items : [],
  )
  const made = services.filter(
    ({ metadata }) =>
      history.msOf(metadata.creationTimestamp) + STAMP_MS > (history.readyMs ?? Infinity),
  )
  if (made.length === 0) {
    return fail('no-service', 'No Knative Service has been created since the lab became ready.')
  }
  const gaps = gapsOf(context)
  let said: Verdict | null = null
  for (const service of made) {
    const created = history.msOf(service.metadata.creationTimestamp)
    const latest = created + STAMP_MS + LATE_EXIT_MS
    const gap = gaps.findLast(({ from, to }) => latest > from && created < to)
    if (!gap) continue
    const [configuration] = ownedBy(configurations, service)
    const revision = configuration && ownedBy(revisions, configuration)[0]
    const [route] = ownedBy(routes, service)
    if (
      configuration &&
      history.msOf(configuration.metadata.creationTimestamp) + STAMP_MS <= gap.to
    )
      continue
    if (gap.to < Infinity && configuration && revision && route) {
      return pass(
        `For ${seconds(gap.to - gap.from)} s no controller reconciled Knative Services, and ${service.metadata.name} was created during that time. After the takeover it got its Configuration, Revision and Route.`,
        linesOf([...gap.ended.lost, ...gap.ended.taken]),
      )
    }
    said =
      context.now() - gap.to < PARTS_AFTER_TAKEOVER_MS
        ? waiting(service, gap, context.now())
        : missing(service, gap)
  }
  return unobservable(context, ['leases', 'processes']) ?? said ?? madeWhileActing(context, made)
}

/**
 * The verdict if no Service had to wait for a takeover. Controllers share the leases, so the learner may have stopped a
 * controller that did not hold the lease for Services.
 */
function madeWhileActing({ history }: GraderContext, made: readonly Made[]): Verdict {
  const turn = controllerTurns(history)
    .find(([first]) => LEASE.test(first?.lease ?? ''))
    ?.at(-1)
  const pod = turn?.holding.untilMs === null ? turn.holding.node : undefined
  const now = pod ? `${pod} holds this Lease now. ` : ''
  return fail(
    'made-while-acting',
    `When you created ${made.map(({ metadata }) => metadata.name).join(', ')}, a controller held the Service reconciler’s Lease, or the gap was too short to measure. ${now}Kill the holder of this Lease, and create a Service before another controller takes over.`,
  )
}

interface Gap {
  readonly from: number
  /** `Infinity` while the gap lasts. */
  readonly to: number
  readonly ended: EndedController
}

/**
 * Periods in which no controller reconciled Services, because the controller that held their lease was killed,
 * terminated, or lost with its machine.
 */
function gapsOf({ history }: GraderContext): Gap[] {
  return endedControllers(history)
    .flatMap((ended): Gap[] => {
      const last = ended.lost.find(({ lease }) => LEASE.test(lease))?.holding
      if (!last) return []
      const next = ended.taken.find(({ lease }) => LEASE.test(lease))?.holding
      const released = last.endedBy === 'released' ? (last.untilMs ?? Infinity) : Infinity
      return [{ from: Math.min(released, ended.ms), to: next?.acquiredMs ?? Infinity, ended }]
    })
    .filter(({ from, to }) => to - from >= LEAST_GAP_MS)
}

const ownedBy = (all: readonly Made[], { metadata: { uid } }: Made): Made[] =>
  all.filter(({ metadata }) => metadata.ownerReferences?.some((owner) => owner.uid === uid))

function waiting({ metadata: { name } }: Made, { ended, from }: Gap, now: number): Verdict {
  return fail(
    'waiting-for-takeover',
    `${name} is stored, but no controller is reconciling Knative Services: ${ended.pod} exited ${seconds(now - from)} s ago. Wait until another controller takes over.`,
    linesOf(ended.lost),
  )
}

function missing({ metadata: { name } }: Made, { ended }: Gap): Verdict {
  return fail(
    'not-reconciled',
    `There is a new leader, but ${name} is still missing its Configuration, Revision or Route.`,
    linesOf(ended.taken),
  )
}
