import { answerIs, unobservable, defineGrader, error, number } from '../src/grading/index.ts'
import type { GraderContext, Verdict } from '../src/grading/index.ts'
import { budgetOfWeb } from './drain-blocked/budget.ts'
import { drained } from './drain-blocked/drained.ts'

export const grader = defineGrader({
  lab: 'drain-blocked',
  tasks: {
    wanted,
    drained: { mode: 'edge', check: drained },
    budget: { mode: 'level', check: budgetOfWeb },
  },
})

/**
 * Checks the answer to how many Pods must stay healthy. The right number is the one that the disruption controller
 * reported when the lab began, even if the budget has changed since.
 */
function wanted(context: GraderContext): Verdict {
  return answerIs(context, 'wanted', () => {
    const first = context.history
      .pdbs({ namespace: 'default', name: 'web', since: 'boot' })
      .find(({ expectedPods, observed }) => observed > 0 && expectedPods === 3)
    if (first) return number(first.desiredHealthy, { of: 'Pods' })
    return (
      unobservable(context, ['pdbs']) ??
      error('not-observed', 'The recorder has not seen the original budget.')
    )
  })
}
