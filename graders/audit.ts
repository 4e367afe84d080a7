/** Grades the audit by the learner's list, and by what stopped when a node lost power. */
import { areaOf, drawFlaws } from '../labs/audit/draw.ts'
import { NEEDS, type Need, STOPS } from '../labs/audit/test-run.ts'
import {
  type GraderContext,
  type TestRecord,
  type Verdict,
  answerIs,
  defineGrader,
  fail,
  judgeLastTest,
  listed,
  pass,
  setOf,
  testsOf,
} from '../src/grading/index.ts'

const SOURCES = ['nodes', 'pods']

export const grader = defineGrader({
  lab: 'audit',
  tasks: {
    areas: (context) =>
      answerIs(context, 'areas', setOf(drawFlaws(context.seed).flaws.map(areaOf))),
    prove: judgeLastTest({
      sources: SOURCES,
      untested: () => fail('not-tested', 'No node was tested yet. Run lab start NODE.'),
      judge: proved,
    }),
    repair: judgeLastTest({
      sources: SOURCES,
      untested: () => fail('not-tested', 'No node was tested yet. Prove a finding first.'),
      judge: repaired,
    }),
  },
})

const nodeOf = ({ strikes }: TestRecord): string => String(strikes[0]?.values.node)

function needsIn(test: TestRecord, finding: 'failed' | 'served'): Need[] {
  const words = String(test.findings[finding]).split(' ')
  return (Object.keys(NEEDS) as Need[]).filter((need) => words.includes(need))
}

const stoppedIn = (test: TestRecord): string =>
  `The loss of ${nodeOf(test)} stopped ${listed(needsIn(test, 'failed').map((need) => NEEDS[need]))}.`

function proved({ history }: GraderContext, last: TestRecord): Verdict {
  const proof = testsOf(history).findLast((test) => needsIn(test, 'failed').length > 0)
  if (!proof)
    return fail(
      'survived',
      `The cluster survived the loss of ${nodeOf(last)}. Find the node that it cannot lose.`,
    )
  const earlier = proof.number === last.number ? '' : `Test ${proof.number} was the proof. `
  return pass(earlier + stoppedIn(proof), proof.evidence)
}

function repaired({ history, seed }: GraderContext, test: TestRecord): Verdict {
  if (needsIn(test, 'failed').length > 0)
    return fail('still-fails', `${stoppedIn(test)} Repair the cause.`)
  const need = STOPS[drawFlaws(seed).fatal]
  if (!needsIn(test, 'served').includes(need))
    return fail(
      'wrong-node',
      `The cluster survived the loss of ${nodeOf(test)}, but that node runs no part of what the flaw put at risk. Name a node that does.`,
    )
  const list = history.members().findLast(({ from }) => from <= test.window.to)
  if (
    need === 'writes' &&
    list?.members.every(({ name, learner }) => learner || name !== nodeOf(test))
  )
    return fail(
      'wrong-node',
      `The cluster survived the loss of ${nodeOf(test)}, but that node is no longer a voting etcd member. Name a node that is.`,
      list.evidence,
    )
  return pass(`${nodeOf(test)} lost power, and ${listed(Object.values(NEEDS))} kept working.`)
}
