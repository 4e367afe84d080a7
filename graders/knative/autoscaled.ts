/** Deployments of Knative that a HorizontalPodAutoscaler of the same name scales. */
import { type AutoscalerChange, type History, type Verdict, fail } from '../../src/grading/index.ts'
import { NAMESPACE } from './elections.ts'

/** The autoscaler as it was at `ms`; null if there was none. */
export function minReplicas(history: History, name: string, ms: number): AutoscalerChange | null {
  const last = history
    .autoscalers({ namespace: NAMESPACE, name, since: 'boot' })
    .findLast((change) => change.ms <= ms)
  return last && !last.deleted ? last : null
}

export function noAutoscaler(): Verdict {
  return fail(
    'no-autoscaler',
    'The activator no longer has an HPA. Create one with a minimum of three.',
  )
}
