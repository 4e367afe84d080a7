/** Judges the way out of the outage: everything works again, and the cluster still enforces its rule. */
import { needs, needsAndRule } from '../../labs/nothing-saves/health.ts'
import { STABLE_MS } from '../../labs/needs.ts'
import {
  type GraderContext,
  type Verdict,
  fail,
  pass,
  seconds,
  writesUp,
} from '../../src/grading/index.ts'
import { firstMet, notMet } from '../needs-met.ts'

export function outageEnded(context: GraderContext): Verdict {
  const { history } = context
  const met = firstMet(context, needs(history))
  if (!met) return notMet(context, needs(history))
  return pass(
    `The shop answers, and changes take effect. The outage lasted ${seconds(met.from - (history.readyMs ?? 0))} s.`,
    writesUp(history).evidence({ from: met.from, to: met.from + STABLE_MS }),
  )
}

/** The verdict of later tasks while the outage lasts; null once it has ended. */
export function outageLasts(context: GraderContext): Verdict | null {
  return firstMet(context, needs(context.history))
    ? null
    : fail('outage-lasts', 'The outage is not over. End it first.')
}

export function nothingSwitchedOff(context: GraderContext): Verdict {
  const all = needsAndRule(context.history)
  if (firstMet(context, all))
    return pass('The cluster works, and still refuses a Pod whose image has no fixed version.')
  const verdict = outageLasts(context) ?? notMet(context, all)
  if (verdict.code !== 'not-refused') return verdict
  return fail(
    'not-refused',
    'Before the outage, the cluster refused a Pod whose image has no tag or the tag latest. Now it accepts such a Pod in the namespace shop or default. Bring the rule back.',
  )
}
