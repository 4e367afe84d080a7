/** Grades the incident by its results. Until the outage is over, no verdict says more than its symptom. */
import { service } from '../labs/cannot-pay/health.ts'
import { drawIncident } from '../labs/cannot-pay/scene.ts'
import {
  type GraderContext,
  type Verdict,
  defineIncidentGrader,
  fail,
  failureOnMachine,
  judgeAnswer,
  needsMet,
  pass,
} from '../src/grading/index.ts'
import { booksCorrect, nothingLeft } from './cannot-pay/outage.ts'
import { testResult } from './cannot-pay/test-result.ts'

export const grader = defineIncidentGrader({
  lab: 'cannot-pay',
  sources: ['app/page', 'app/bookings', 'app/audit', 'nodes'],
  tasks: {
    serve: (context) =>
      needsMet(
        context,
        service(context.history),
        'The page is responding, and orders are being booked.',
      ),
    cause,
    'no-harm': booksCorrect,
    tidy: nothingLeft,
  },
  test: { task: 'again', judge: testResult },
})

function cause(context: GraderContext): Promise<Verdict> {
  const { worker, failed } = drawIncident(context.seed)
  return judgeAnswer(context, 'cause', failureOnMachine(context.history), ({ said }) => {
    if (said.machine !== worker) return fail('wrong-answer', 'That is not right.')
    return said.failure === failed
      ? pass('That is right.')
      : fail('wrong-failure', `That is the right host, but its ${said.failure} did not fail.`)
  })
}
