/** Grades the incident by what the runners experience. Until the outage is over, no verdict says more than its symptom. */
import { spreadAt, wasOverfull } from '../labs/flaky-builds/health.ts'
import { PROBE, restartOrder } from '../labs/flaky-builds/scene.ts'
import {
  type GraderContext,
  type Verdict,
  defineIncidentGrader,
  fail,
  judgeAnswer,
  nodeNamed,
  pass,
} from '../src/grading/index.ts'
import { runnersServed } from './flaky-builds/served.ts'
import { testPassed } from './flaky-builds/test-result.ts'

export const grader = defineIncidentGrader({
  lab: 'flaky-builds',
  sources: [`app/${PROBE}`],
  tasks: { serve: runnersServed, where },
  test: { task: 'again', judge: testPassed },
})

/** A learner who has restarted a server finds the runners on another one, so that answer is right, too. */
function where(context: GraderContext): Promise<Verdict> {
  const { history, seed } = context
  const read = nodeNamed(history, { component: 'kube-apiserver' })
  return judgeAnswer(context, 'where', read, ({ said: { name }, ms }) =>
    name === restartOrder(seed)[0] ||
    name === spreadAt(history, ms)?.overfull ||
    wasOverfull(history, name, ms)
      ? pass(
          `The API server on ${name} had most of the runners and rejected some of their requests.`,
        )
      : fail('wrong-answer', 'The requests did not fail there. Follow a failing request.'),
  )
}
