/** Checks that there are three activators, and that their autoscaler does not scale them below three. */
import {
  type GraderContext,
  type Verdict,
  unobservable,
  fail,
  pass,
  podsReady,
} from '../../src/grading/index.ts'
import { minReplicas, noAutoscaler } from './autoscaled.ts'
import { NAMESPACE } from './elections.ts'

const WANTED = 3

/** Judges the task `three-activators`. Codes: `no-autoscaler`, `min-too-low`, `scaled-by-hand`, `not-ready-yet`. */
export function threeActivators(context: GraderContext): Verdict {
  const { history } = context
  const now = context.now()
  const blind = unobservable(context, ['pods', 'autoscalers'])
  if (blind) return blind
  const autoscaler = minReplicas(history, 'activator', now)
  if (!autoscaler) return noAutoscaler()
  const ready = podsReady(history, { namespace: NAMESPACE, owner: 'ReplicaSet/activator-' }, WANTED)
  const three = ready.holding.find(({ from, to }) => from <= now && now < to)
  const { min } = autoscaler
  const evidence = [...autoscaler.evidence, ...(three ? ready.evidence(three) : [])]
  if (min >= WANTED && three) {
    return pass(
      `The activator’s HPA has a minimum of ${min}, and ${WANTED} activators are Ready.`,
      evidence,
    )
  }
  if (min >= WANTED) {
    return fail(
      'not-ready-yet',
      `The activator’s HPA has a minimum of ${min}, but fewer than ${WANTED} activators are Ready. Wait.`,
      evidence,
    )
  }
  return three
    ? fail(
        'scaled-by-hand',
        `${WANTED} activators are Ready, but their HPA minimum is ${min}. Set it to at least ${WANTED}.`,
        evidence,
      )
    : fail(
        'min-too-low',
        `The activator’s HPA minimum is ${min}. Set it to at least ${WANTED}.`,
        evidence,
      )
}
