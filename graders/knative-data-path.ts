import {
  type GraderContext,
  type Verdict,
  answerIs,
  oneName,
  defineGrader,
  fail,
} from '../src/grading/index.ts'
import { drained } from './knative/drained.ts'
import { NAMESPACE } from './knative/elections.ts'
import { scaleUndone } from './knative/scale-undone.ts'
import { threeActivators } from './knative/three-activators.ts'
import { webhookStays } from './knative/webhook-stays.ts'

export const grader = defineGrader({
  lab: 'knative-data-path',
  tasks: {
    'three-activators': threeActivators,
    'scale-undone': scaleUndone,
    drained: { mode: 'sequence', check: drained },
    'refused-by': refusedBy,
    'webhook-stays': webhookStays,
  },
})

/**
 * Checks the answer to which webhook the error message names. The API server calls two webhooks for a Knative Service,
 * the mutating one first. Either call may fail, so both names are right.
 */
function refusedBy(context: GraderContext): Verdict {
  return answerIs(context, 'refused-by', ({ ms, evidence }) => {
    const empty = context.history
      .endpoints('webhook', { namespace: NAMESPACE })
      .some((change) => change.ready.length === 0 && change.ms <= ms)
    return empty
      ? oneName('webhook.serving.knative.dev', 'validation.webhook.serving.knative.dev')
      : fail(
          'not-seen-yet',
          'When you answered, the webhook still had an endpoint. Stop its Pods first.',
          evidence,
        )
  })
}
