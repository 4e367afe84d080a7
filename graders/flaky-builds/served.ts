/** Judges the way out of the outage. */
import { stable } from '../../labs/flaky-builds/health.ts'
import { STABLE_MS } from '../../labs/flaky-builds/limits.ts'
import { PROBE } from '../../labs/flaky-builds/scene.ts'
import {
  type GraderContext,
  type Verdict,
  appUp,
  fail,
  pass,
  seconds,
} from '../../src/grading/index.ts'

const GOAL = `Every request must succeed for ${STABLE_MS / 1000} s.`
/** Even in the outage, no request may fail for a moment. */
const LULL_MS = 3_000

export function runnersServed({ history, now }: GraderContext): Verdict {
  const from = history.readyMs ?? 0
  const served = appUp(history, PROBE)
  const found = stable(history, served, { from, to: now() })
  if (found.seen === 'yes') {
    const { from: endMs } = found.value
    return pass(
      `All runner requests are succeeding. The outage lasted ${seconds(endMs - from)} s.`,
      served.evidence({ from: endMs, to: endMs + STABLE_MS }),
    )
  }
  const last = history.app(PROBE, 'boot').findLast(({ ok }) => !ok)
  if (!last) return fail('requests-fail', `No runner request has failed yet. ${GOAL}`)
  return now() - last.to > LULL_MS
    ? fail('not-stable-yet', `The latest runner requests succeeded. ${GOAL}`)
    : fail('requests-fail', `Some runner requests are failing. ${GOAL}`)
}
