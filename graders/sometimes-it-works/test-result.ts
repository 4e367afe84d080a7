/** Judges a test: after each of its two faults, the users must be served again. */
import { failingAt, stable, usersServed } from '../../labs/sometimes-it-works/health.ts'
import { STEP_MS } from '../../labs/sometimes-it-works/limits.ts'
import {
  type GraderContext,
  type TestRecord,
  type Verdict,
  fail,
  judge,
  pass,
} from '../../src/grading/index.ts'
import { ordersLost } from './outage.ts'

export function testPassed(context: GraderContext, { strikes, window }: TestRecord): Verdict {
  const { history } = context
  const lost = ordersLost(context)
  if (lost) return lost
  const what = String(strikes.at(-1)?.values.what)
  const place = failingAt(history, window.to)
  const late = `${STEP_MS / 1000} s later, ${place ? `writes were still failing at ${place}` : 'writes had not succeeded for long enough'}`
  // The second step begins only if the cluster has survived the first one.
  if (strikes.length < 2) return fail('outage-repeated', `In the test, ${what}. ${late}.`)
  const lastStep = { from: strikes.at(-1)?.ms ?? window.to, to: window.to }
  return judge(stable(history, usersServed(history), lastStep), {
    yes: () =>
      pass('The cluster survived a second bad link and the loss of a member without your help.'),
    no: () =>
      fail(
        'no-spare',
        `The cluster survived a second bad link. Then ${what}, and ${late}. The other two members must be able to form a quorum.`,
      ),
  })
}
