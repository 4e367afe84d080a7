/** Checks the PodDisruptionBudgets of Linkerd's control plane by the status that the disruption controller reports. */
import {
  type GraderContext,
  type Verdict,
  counted,
  fail,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { type Selector, selects } from '../labels.ts'
import {
  COMPONENTS,
  NAMESPACE,
  type Component,
  labelsOf,
  askControlPlane,
  isVerdict,
} from './control-plane.ts'

interface Budget {
  readonly metadata: { readonly name: string; readonly generation: number }
  readonly spec: { readonly selector?: Selector }
  readonly status?: {
    readonly observedGeneration?: number
    readonly expectedPods: number
    readonly currentHealthy: number
    readonly disruptionsAllowed: number
  }
}

/** Passes if each component has `pods` healthy Pods, and its budget allows exactly one eviction. */
export async function oneMayGo(context: GraderContext, pods: number): Promise<Verdict> {
  const { query, signal, history } = context
  const path = `/apis/policy/v1/namespaces/${NAMESPACE}/poddisruptionbudgets`
  const found = await query.get<{ items: Budget[] }>(path, signal)
  if (!found.ok) return unanswered(found)
  const own = found.value.items.some(usesOwnLabels) ? await askControlPlane(context) : undefined
  if (own && isVerdict(own)) return own
  const isFor = ({ spec: { selector } }: Budget, component: Component): boolean =>
    selector !== undefined &&
    selects(
      selector,
      own?.deployments.get(component)?.spec.template.metadata.labels ?? labelsOf(component),
    )
  for (const component of COMPONENTS) {
    const [budget, second] = found.value.items.filter((each) => isFor(each, component))
    if (!budget) {
      return fail(
        'no-budget',
        `No PodDisruptionBudget covers the ${component} Pods. Create one for each of ${COMPONENTS.join(', ')}.`,
      )
    }
    if (second) {
      return fail(
        'two-budgets',
        `${budget.metadata.name} and ${second.metadata.name} both cover the ${component} Pods, so the API server rejects every eviction. Keep only one budget.`,
      )
    }
    const together = COMPONENTS.filter((each) => isFor(budget, each))
    if (together.length > 1) {
      return fail(
        'shared-budget',
        `${budget.metadata.name} covers ${together.join(' and ')} together and allows only one eviction at a time, but a drain has to evict a Pod from each. Create a separate budget for each component.`,
      )
    }
    const wrong = judged(budget, component, pods)
    if (wrong) return wrong
  }
  const lines = history.pdbs({ namespace: NAMESPACE }).flatMap(({ evidence }) => evidence)
  return pass(
    `Each of the three components has ${pods} healthy Pods, and its budget allows one eviction at a time.`,
    lines.slice(-COMPONENTS.length),
  )
}

/** Whether the budget selects by a label that Linkerd's own selectors do not use. */
function usesOwnLabels({ spec: { selector } }: Budget): boolean {
  const { matchLabels = {}, matchExpressions = [] } = selector ?? {}
  const keys = [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)]
  return keys.some((key) => !(key in labelsOf('identity')))
}

function judged({ metadata, status }: Budget, component: Component, pods: number): Verdict | null {
  const { name, generation } = metadata
  if (!status || (status.observedGeneration ?? 0) < generation) {
    return fail(
      'not-counted-yet',
      `The disruption controller has not evaluated the budget ${name} yet.`,
    )
  }
  const { expectedPods, currentHealthy, disruptionsAllowed } = status
  const seen = `The budget ${name} counts ${currentHealthy} of ${expectedPods} Pods as healthy, and allows ${counted(disruptionsAllowed, 'eviction')}.`
  if (currentHealthy < pods) {
    return fail('too-few-pods', `${seen} It needs ${pods} healthy ${component} Pods.`)
  }
  if (disruptionsAllowed === 0) {
    return fail(
      'budget-blocks-all',
      `${seen} Nodes with these Pods cannot be drained. The budget must allow one eviction.`,
    )
  }
  return disruptionsAllowed > 1
    ? fail('budget-allows-too-much', `${seen} It must allow only one eviction at a time.`)
    : null
}
