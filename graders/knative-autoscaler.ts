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

export const grader = defineGrader({
  lab: 'knative-autoscaler',
  tasks: {
    'report-refused': requireObserved(['pods'], reportRefused),
    'shop-meanwhile': requireObserved(['pods'], shopMeanwhile),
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

/** When the activators had become unready for lack of an autoscaler, and were not being stopped. */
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
  return intersection([unready, union(existing)]).filter(
    (outage) => lengthOf(outage) > 0 && causes.some((cause) => overlaps(cause, outage)),
  )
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
    'No running activator has become unready while the autoscaler was gone. Leave the activator alone, and keep the autoscaler down for longer.',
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
