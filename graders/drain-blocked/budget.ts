/** Checks the present budget: it must protect the application, and allow one Pod to be evicted. */
import {
  type GraderContext,
  type PdbChange,
  type Verdict,
  agreed,
  unobservable,
  counted,
  fail,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { otherBudgets } from './covering.ts'

/** Number of replicas that web has when the lab begins, and must still have after the task. */
export const REPLICAS = 3
/** Pods of web that must stay ready during any drain. */
export const KEPT = 2

/** The present state of each budget in the namespace. */
function budgets({ history }: GraderContext): readonly PdbChange[] {
  const last = new Map(history.pdbs({ namespace: 'default' }).map((each) => [each.uid, each]))
  return [...last.values()].filter(({ deleted }) => !deleted)
}

export async function budgetOfWeb(context: GraderContext): Promise<Verdict> {
  const blind = unobservable(context, ['pdbs', 'workloads'])
  if (blind) return blind
  const web = context.history.workloads({ namespace: 'default', name: 'web' }).at(-1)
  const others = await otherBudgets(context)
  if (!others.ok) return unanswered(others)
  const covering = budgets(context).filter(
    ({ uid, expectedPods }) => expectedPods > 0 && !others.value.has(uid),
  )
  const [budget] = covering
  if (!budget) return fail('no-budget', 'No PodDisruptionBudget covers the web Pods. Create one.')
  if (covering.length > 1)
    return fail(
      'two-budgets',
      `${covering.map(({ name }) => name).join(' and ')} cover the same Pods, so the API server rejects every eviction. Keep only one budget.`,
      covering.flatMap(({ evidence }) => evidence),
    )
  if (!web || web.deleted || web.replicas < REPLICAS) {
    const replicas = web && !web.deleted ? web.replicas : 0
    return fail(
      'scaled-down',
      `The web Deployment has ${counted(replicas, 'replica')}. Scale it back to ${REPLICAS}.`,
    )
  }
  const words = `The ${budget.name} budget requires ${counted(budget.desiredHealthy, 'healthy Pod')} out of ${budget.expectedPods}. Now ${budget.currentHealthy} ${agreed(budget.currentHealthy, 'is', 'are')} healthy, so ${budget.disruptionsAllowed} can be evicted`
  const details = {
    observed: words,
    expected: `at least ${KEPT} Pods kept, at least 1 disruption allowed`,
  }
  if (budget.desiredHealthy < KEPT)
    return fail(
      'allows-too-many',
      `${words}. The budget must keep at least ${KEPT} Pods.`,
      budget.evidence,
      details,
    )
  return budget.disruptionsAllowed > 0
    ? pass(`${words}.`, budget.evidence)
    : fail(
        'allows-none',
        `${words}. The budget must allow one disruption while all Pods are healthy.`,
        budget.evidence,
        details,
      )
}
