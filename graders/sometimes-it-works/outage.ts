/** Judges the way out of the outage: users are served, the control plane is complete, and no order is lost. */
import {
  ORDER_LOST,
  clusterComplete,
  failingAt,
  lacks,
  stable,
  usersServed,
} from '../../labs/sometimes-it-works/health.ts'
import { STABLE_MS } from '../../labs/sometimes-it-works/limits.ts'
import {
  type GraderContext,
  type Interval,
  type Timeline,
  type Verdict,
  fail,
  faultSpans,
  listed,
  pass,
  seconds,
} from '../../src/grading/index.ts'

const FOR_A_WHILE = `for ${STABLE_MS / 1000} s without a break`

/** The first period since the link went bad in which `fact` held for long enough; null if there was none. */
function firstHeld({ history, now }: GraderContext, fact: Timeline): Interval | null {
  const link = faultSpans(history, 'packet-loss').find(({ hidden }) => hidden)
  const found = link && stable(history, fact, { from: link.from, to: now() })
  return found?.seen === 'yes' ? { from: found.value.from, to: found.value.from + STABLE_MS } : null
}

export function ordersLost({ history }: GraderContext): Verdict | null {
  const [lost] = history.notes(ORDER_LOST)
  if (!lost) return null
  const todo = 'Reset the lab, and end the outage without losing data.'
  return fail('orders-lost', `${lost.text} from the orders namespace. ${todo}`, lost.evidence)
}

export function outageEnded(context: GraderContext): Verdict {
  const { history } = context
  const served = usersServed(history)
  const period = firstHeld(context, served)
  const place = failingAt(history, context.now())
  const seen = place ? `Writes failed or took more than a second at ${place}. ` : ''
  return (
    ordersLost(context) ??
    (period
      ? pass(
          `All requests succeed. The outage lasted ${seconds(period.from - (history.readyMs ?? 0))} s.`,
          served.evidence(period),
        )
      : fail('requests-fail', `${seen}All requests to the API must succeed ${FOR_A_WHILE}.`))
  )
}

export function leftComplete(context: GraderContext): Verdict {
  const { history, now } = context
  const earlier = ordersLost(context)
  if (earlier) return earlier
  const complete = clusterComplete(history)
  const period = firstHeld(context, complete)
  if (period)
    return pass(
      'All members and API servers are healthy, and no order is lost.',
      complete.evidence(period),
    )
  const missing = lacks(history, now())
  const goal = `All members and API servers must be healthy ${FOR_A_WHILE}.`
  return missing.length > 0
    ? fail('incomplete', `At the moment, ${listed(missing)}. ${goal}`)
    : fail('not-stable-yet', goal)
}
