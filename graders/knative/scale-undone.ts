/**
 * Checks that a Deployment was scaled below the minimum of its autoscaler, and that the autoscaler scaled it up again.
 */
import {
  type GraderContext,
  type Verdict,
  type WorkloadChange,
  unobservable,
  fail,
  pass,
  seconds,
  unanswered,
} from '../../src/grading/index.ts'
import { minReplicas, noAutoscaler } from './autoscaled.ts'
import { NAMESPACE } from './elections.ts'

const NAME = 'activator'
const EVENTS = `/api/v1/namespaces/${NAMESPACE}/events?fieldSelector=involvedObject.kind=HorizontalPodAutoscaler,involvedObject.name=${NAME},reason=SuccessfulRescale`
/**
 * Kubernetes rounds timestamps down to whole seconds, so an event may be up to this much later than its timestamp, in
 * ms.
 */
const STAMP_MS = 1000
/** An autoscaler reports a change at most this long after it made the change, in ms. */
const TOLD_AFTER_MS = 5000

interface Events {
  readonly items: readonly { readonly message?: string; readonly lastTimestamp?: string | null }[]
}

/**
 * Judges the task `scale-undone`. Codes: `no-autoscaler`, `not-below`, `switched-off`, `waiting-for-the-autoscaler`,
 * `undone-by-hand`.
 */
export async function scaleUndone(context: GraderContext): Promise<Verdict> {
  const { history, query, signal } = context
  const changes = history.workloads({ namespace: NAMESPACE, name: NAME })
  const blind = unobservable(context, ['workloads', 'autoscalers'])
  if (blind) return blind
  const lows = changes.flatMap((low, i) => {
    const min = minReplicas(history, NAME, low.ms)?.min
    const before = changes[i - 1]
    // Leaves out a Deployment that is below the minimum only because the minimum was just raised.
    if (min === undefined || !before || low.replicas >= min || before.replicas < min) return []
    const rest = changes.slice(i)
    const end = rest.findIndex(({ replicas }) => replicas >= min)
    if (end < 0) return [{ low, min, undone: undefined }]
    // If the Deployment was scaled below the minimum several times, the last value counts. An earlier value may be
    // zero, and at zero replicas the autoscaler is switched off, so it does not scale up again.
    const below = rest.slice(0, end)
    const set = below.findLast((each, at) => each.replicas !== below[at - 1]?.replicas) ?? low
    return [{ low: set, min, undone: rest[end] }]
  })
  const last = lows.at(-1)
  if (!last) {
    const least = minReplicas(history, NAME, context.now())?.min
    if (least === undefined) return noAutoscaler()
    return fail(
      'not-below',
      `The ${NAME} Deployment was never scaled below its HPA minimum, currently ${least}. Scale it to a lower number.`,
    )
  }
  const rescaled = await query.get<Events>(EVENTS, signal)
  if (!rescaled.ok) return unanswered(rescaled)
  const moments = rescaled.value.items
    .filter(({ message }) => message?.includes('MinReplicas'))
    .map(({ lastTimestamp }) => history.msOf(lastTimestamp ?? ''))
  for (const { low, min, undone } of lows) {
    const isTold = (ms: number) => ms + STAMP_MS > low.ms && ms < (undone?.ms ?? 0) + TOLD_AFTER_MS
    if (undone && low.replicas > 0 && moments.some(isTold)) return undoneBy(low, undone, min)
  }
  if (last.undone) {
    return fail(
      'undone-by-hand',
      `${NAME} was scaled to ${last.low.replicas} and back to ${last.undone.replicas}, but no event shows that the HPA did it. Scale ${NAME} down again and wait for the HPA.`,
      [...last.low.evidence, ...last.undone.evidence],
    )
  }
  return last.low.replicas === 0
    ? fail(
        'switched-off',
        `${NAME} was scaled to zero, which disables its HPA. Scale it to a number above zero.`,
        last.low.evidence,
      )
    : fail(
        'waiting-for-the-autoscaler',
        `${NAME} was scaled to ${last.low.replicas}. Its HPA has a minimum of ${last.min}, but has not reacted yet. Wait.`,
        last.low.evidence,
      )
}

function undoneBy(low: WorkloadChange, undone: WorkloadChange, min: number): Verdict {
  return pass(
    `${NAME} was scaled to ${low.replicas}. ${seconds(undone.ms - low.ms)} s later its HPA, which has a minimum of ${min}, scaled it back to ${undone.replicas}.`,
    [...low.evidence, ...undone.evidence],
  )
}
