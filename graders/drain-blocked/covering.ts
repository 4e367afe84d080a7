/** Tells the budgets of web from those of other Pods that the learner may have started. */
import type { GraderContext, Observed } from '../../src/grading/index.ts'
import { type Labels, type Selector, selects } from '../labels.ts'

export const WEB = { namespace: 'default', owner: 'ReplicaSet/web-' }

interface Budgets {
  readonly items: readonly {
    readonly metadata: { readonly uid: string }
    readonly spec: { readonly selector?: Selector }
  }[]
}
interface Pods {
  readonly items: readonly {
    readonly metadata: { readonly name: string; readonly labels?: Labels }
  }[]
}

/** The uids of the present budgets that do not select the Pods of web. */
export async function otherBudgets(context: GraderContext): Promise<Observed<Set<string>>> {
  const { history, query } = context
  const ofWeb = new Set(history.pods(WEB).map(({ name }) => name))
  // While nothing else has run in the namespace, a budget that covers Pods covers those of web.
  if (history.pods({ namespace: WEB.namespace }).every(({ name }) => ofWeb.has(name)))
    return { ok: true, value: new Set() }
  const [budgets, pods] = await Promise.all([
    query.get<Budgets>('/apis/policy/v1/namespaces/default/poddisruptionbudgets'),
    query.get<Pods>('/api/v1/namespaces/default/pods'),
  ])
  if (!budgets.ok) return budgets
  if (!pods.ok) return pods
  const web = pods.value.items.filter(({ metadata }) => ofWeb.has(metadata.name))
  const others = budgets.value.items.filter(
    ({ spec: { selector } }) =>
      !selector || !web.some(({ metadata }) => selects(selector, metadata.labels ?? {})),
  )
  return { ok: true, value: new Set(others.map(({ metadata }) => metadata.uid)) }
}
