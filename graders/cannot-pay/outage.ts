/** Judges the way out of the outage: no order is booked twice, and all workers are back. */
import { allBack, bookedTwice, whole } from '../../labs/cannot-pay/health.ts'
import { ALARM_MIN_MS } from '../../labs/cannot-pay/limits.ts'
import {
  type GraderContext,
  type History,
  type Interval,
  type Need,
  type Verdict,
  STABLE_MS,
  clip,
  complement,
  fail,
  firstMet,
  lengthOf,
  notMet,
  notObserved,
  pass,
  seconds,
  unmet,
} from '../../src/grading/index.ts'

/** The incident ends when all workers are back. Mistakes after that belong to the last task, which can be repeated. */
export function booksCorrect(context: GraderContext): Verdict {
  const { history, now } = context
  const back = firstMet(context, allBack(history))
  const incident: Interval = {
    from: history.readyMs ?? 0,
    to: back ? back.from + STABLE_MS : now(),
  }
  const twice = bookedTwice(history, incident)
  if (twice) {
    return fail(
      'booked-twice',
      `Starting ${seconds(twice.from - incident.from)} s after the alert, two writers booked the same orders, so customers paid twice. Stop one of the writers if both are still running. Only a reset lets you retry this task, but the other tasks are still open.`,
      twice.evidence,
    )
  }
  if (!back)
    return missing(context, allBack(history), 'The ledger is checked once all workers are back.')
  return (
    unaudited(history, incident) ?? pass('All workers are back, and no order was booked twice.')
  )
}

/** An error if a gap may hide a double entry. A pause cannot, because the ledger is paused, too. */
export function unaudited(history: History, window: Interval): Verdict | undefined {
  const gap = clip(history.gaps('app/audit'), window)
    .flatMap((each) => complement(history.pauses(), each))
    .find((each) => lengthOf(each) >= ALARM_MIN_MS)
  return gap && notObserved(gap)
}

export function nothingLeft(context: GraderContext): Verdict {
  const needs = whole(context.history)
  return firstMet(context, needs)
    ? pass('All workers are Ready and schedulable.')
    : missing(
        context,
        needs,
        'The shop needs every worker to survive the next failure, so repair this.',
      )
}

function missing(context: GraderContext, needs: readonly Need[], todo: string): Verdict {
  const [first] = unmet(needs, context.now())
  return first
    ? fail(first.code, `At the moment, ${first.symptom}. ${todo}`)
    : notMet(context, needs)
}
