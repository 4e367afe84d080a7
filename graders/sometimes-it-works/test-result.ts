/** Judges the last test: after each of its two faults, the users must be served again without help. */
import {
  STEP_BEGAN,
  STEP_ENDED,
  stable,
  usersServed,
} from '../../labs/sometimes-it-works/health.ts'
import { STEP_MS } from '../../labs/sometimes-it-works/limits.ts'
import {
  type GraderContext,
  type History,
  type Note,
  type Verdict,
  fail,
  judge,
  pass,
} from '../../src/grading/index.ts'
import { helpDuring } from '../help.ts'
import { outageLasts } from './outage.ts'

export function testPassed(context: GraderContext): Verdict {
  const { history } = context
  const earlier = outageLasts(context)
  if (earlier) return earlier
  const steps = history.notes(STEP_BEGAN)
  const link = steps.findLast(({ values }) => values.id === 'link')
  if (!link)
    return fail('not-tested', 'The cluster has not been tested yet. Prepare it, and run lab start.')
  const member = steps[steps.indexOf(link) + 1]
  const end = history.notes(STEP_ENDED).find(({ ms, values }) => ms >= link.ms && values.isLast)
  if (!end) {
    const { what } = (member ?? link).values
    return fail('test-running', `The test is running: ${String(what)}. Change nothing.`)
  }
  const evidence = [link, member, end].flatMap((note) => note?.evidence ?? [])
  if (!end.values.isInjected || helpDuring(history, { from: link.ms, to: end.ms }).length > 0) {
    const todo = 'Run lab start again, and only watch.'
    return fail('disturbed', `A fault or a repair with lab disturbed the test. ${todo}`, evidence)
  }
  const late = `${STEP_MS / 1000} s later the users were still not served reliably`
  const retry = 'Change the cluster, and run lab start again.'
  // The second step begins only if the cluster has survived the first one.
  if (!member) {
    return judge(servedIn(history, link, end), {
      yes: () => fail('disturbed', 'The test was too close to judge. Run lab start again.'),
      no: () =>
        fail(
          'outage-repeated',
          `In the test, ${String(link.values.what)}, and ${late}. ${retry}`,
          evidence,
        ),
    })
  }
  return judge(servedIn(history, member, end), {
    yes: () =>
      pass(
        'The cluster survived a second bad link and the loss of a member without your help.',
        evidence,
      ),
    no: () =>
      fail(
        'no-spare',
        `The cluster survived a second bad link. Then ${String(member.values.what)}, and ${late}. The two other members must be able to form a quorum. The lab powers the member on again. ${retry}`,
        evidence,
      ),
  })
}

const servedIn = (history: History, began: Note, ended: Note) =>
  stable(history, usersServed(history), { from: began.ms, to: ended.ms })
