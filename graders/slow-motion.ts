/** Grades the incident by its results. */
import {
  type GraderContext,
  type Verdict,
  defineIncidentGrader,
  fail,
  failureOnMachine,
  judgeAnswer,
  pass,
} from '../src/grading/index.ts'
import { drawIncident } from '../labs/slow-motion/draw.ts'
import { clusterComplete, outageEnded } from './slow-motion/outage.ts'
import { testPassed } from './slow-motion/test-result.ts'

export const grader = defineIncidentGrader({
  lab: 'slow-motion',
  sources: ['api/lb/user-write', 'balancer/lb-1', 'processes'],
  tasks: { serve: outageEnded, cause, complete: clusterComplete },
  test: { task: 'again', judge: testPassed },
})

function cause(context: GraderContext): Promise<Verdict> {
  const { slow } = drawIncident(context.seed)
  return judgeAnswer(context, 'cause', failureOnMachine(context.history), ({ said }) =>
    said.machine === slow && said.failure === 'disk'
      ? pass(
          `That is right: etcd on ${slow} is waiting for its disk. The lab replaces the disk as soon as the outage is over.`,
        )
      : // One verdict for both halves, so that neither can be found by trying.
        fail(
          'wrong-answer',
          'Either the host or the fault is wrong. What is the slow component waiting for?',
        ),
  )
}
