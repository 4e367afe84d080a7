/** Grades the incident by its results. Until the outage is over, no verdict says more than its symptom. */
import { drawIncident } from '../labs/sometimes-it-works/draw.ts'
import {
  type GraderContext,
  type Verdict,
  defineIncidentGrader,
  fail,
  judgeAnswer,
  machinesNamed,
  pass,
} from '../src/grading/index.ts'
import { leftComplete, outageEnded } from './sometimes-it-works/outage.ts'
import { testPassed } from './sometimes-it-works/test-result.ts'

export const grader = defineIncidentGrader({
  lab: 'sometimes-it-works',
  sources: ['api/lb/write'],
  tasks: { serve: outageEnded, cause, complete: leftComplete },
  test: { task: 'again', judge: testPassed },
})

/** The place of the fault: both ends of the bad link. */
function cause(context: GraderContext): Promise<Verdict> {
  const { leader, follower } = drawIncident(context.seed)
  return judgeAnswer(context, 'cause', machinesNamed(context.history), ({ said }) => {
    if (said.some((name) => name !== leader && name !== follower))
      return fail('set-has-wrong', 'At least one host in your answer is wrong.')
    return said.length === 2
      ? pass(`That is right: packets between ${leader} and ${follower} are being dropped.`)
      : fail('set-incomplete', 'That host is part of the answer, but not all of it.')
  })
}
