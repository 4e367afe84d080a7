import { outcomeOf, recordedRequests } from '../labs/shared/knative-shop/requests.ts'
import { ACTIVATORS, AUTOSCALERS } from '../labs/shared/knative-shop/scene.ts'
import { SHOP_ANSWERS } from '../labs/knative-autoscaler/tasks.ts'
import {
  type GraderContext,
  type History,
  type Interval,
  type Verdict,
  answerIs,
  choice,
  complement,
  defineGrader,
  fail,
  intersection,
  lengthOf,
  overlaps,
  pass,
  podsReady,
  requireObserved,
  union,
} from '../src/grading/index.ts'
import { lossesOf, standby } from './knative-autoscaler/standby.ts'
import { activatorExits } from './knative-requests/held.ts'

export const grader = defineGrader({
  lab: 'knative-autoscaler',
  tasks: {
    'report-refused': requireObserved(['pods', 'processes'], reportRefused),
    'shop-meanwhile': requireObserved(['pods', 'processes'], shopMeanwhile),
    standby: requireObserved(['pods', 'leases'], standby),
  },
})

const sinceReady = (history: History): Interval => ({ from: history.readyMs ?? 0, to: Infinity })

/** When no autoscaler could work. The API shows a Pod on a lost node as Ready until the loss is noticed. */
function withoutAutoscaler(history: History): Interval[] {
  const working = history
    .pods(AUTOSCALERS)
    .flatMap(({ node, readySpans }) =>
      readySpans.flatMap((span) => complement(node === null ? [] : lossesOf(history, node), span)),
    )
  return complement(working, sinceReady(history))
}

/** When an activator's process has exited, its Pod is reported as unready at most this much earlier or later, in ms. */
const UNREADY_SEEN_MS = 5000

/** When the activators had become unready for lack of an autoscaler, and not because they were deleted or killed. */
function outages(history: History): Interval[] {
  const existing = history
    .pods(ACTIVATORS)
    .flatMap(({ firstReadyMs, deletingMs, deletedMs }) =>
      firstReadyMs === null
        ? []
        : [{ from: firstReadyMs, to: deletingMs ?? deletedMs ?? Infinity }],
    )
  const unready = complement(podsReady(history, ACTIVATORS, 1).holding, sinceReady(history))
  const causes = withoutAutoscaler(history)
  const exits = activatorExits(history)
  return intersection([unready, union(existing)])
    .filter((outage) => lengthOf(outage) > 0 && causes.some((cause) => overlaps(cause, outage)))
    .filter(({ from }) => !exits.some(({ ms }) => Math.abs(from - ms) < UNREADY_SEEN_MS))
}

function reportRefused({ history }: GraderContext): Verdict {
  const down = outages(history)
  const refused = recordedRequests(history).find(
    ({ to: ms, status }) => status >= 500 && down.some(({ from, to }) => from <= ms && ms < to),
  )
  if (refused)
    return pass(
      `Without an autoscaler, no activator was Ready, and a request for report got ${outcomeOf(refused)}.`,
      refused.evidence,
    )
  if (down.length > 0)
    return fail(
      'no-request',
      'No request for report has failed while the autoscaler was gone and no activator was Ready. Send one while the activator is unready.',
    )
  if (withoutAutoscaler(history).length === 0)
    return fail(
      'autoscaler-runs',
      'An autoscaler has been Ready the whole time. Power off its worker.',
    )
  return fail(
    'activator-unharmed',
    'No activator has become unready by itself while the autoscaler was gone. Start with a Ready activator, leave it alone, and keep the autoscaler down for a minute.',
  )
}

function shopMeanwhile(context: GraderContext): Verdict {
  return answerIs(context, 'shop-meanwhile', ({ ms, evidence }) =>
    outages(context.history).some(({ from }) => from <= ms)
      ? choice(SHOP_ANSWERS.direct)
      : fail(
          'not-seen-yet',
          'When you answered, no autoscaler outage had made the activator unready. Do the previous task first.',
          evidence,
        ),
  )
}
