/** The verdict on a lab's last test. A lab judges only a test that has run to its end without help. */
import { FAULTS, REPAIRS } from '../../wire/lab/faults.ts'
import type { Check, GraderContext } from '../verdicts/check.ts'
import type { Fault, History } from '../history/history.ts'
import { unobservable } from '../checks/unobservable.ts'
import { type Verdict, fail } from '../verdicts/verdict.ts'
import type { Stop } from './offer-tests.ts'
import { type TestRecord, testsOf } from './test-record.ts'

export interface TestJudge {
  /** While one of these sources cannot be observed, a failure becomes an error. */
  readonly sources: readonly string[]
  /** The verdict until the first test. */
  readonly untested: Check
  /** Leaves out the tests that say nothing about this task. */
  readonly concerns?: (test: TestRecord) => boolean
  /** Says what happened in a test. A failure gets the advice to run `lab start` again. */
  readonly judge: (context: GraderContext, test: TestRecord) => Verdict | Promise<Verdict>
}

const STOPS: Readonly<Record<Stop, (why: string) => string>> = {
  'by-hand': (why) =>
    `A manual step ended the test: ${why}. The cluster must cope while you are asleep. Install your automation before the test, and use only read-only commands while it runs.`,
  'given-up': () => 'The test was given up.',
  'called-off': (why) =>
    `The test was called off before the fault was injected, because ${why}. If one of your scripts caused that, make it wait for a symptom.`,
  'broke-off': (why) =>
    `The test was aborted because one of its steps failed (${why}). Check the control plane and the nodes.`,
}

/** Creates the check of a task that `lab start` puts to the test. Its points stay when a later test fails. */
export function judgeLastTest({ sources, untested, concerns, judge }: TestJudge): {
  readonly mode: 'latest'
  readonly check: Check
} {
  async function check(context: GraderContext): Promise<Verdict> {
    const test = testsOf(context.history).findLast((each) => concerns?.(each) ?? true)
    // This needs no observation, and must not change with the stages of the test: a script could wait for them.
    if (test && !test.isOver)
      return fail(
        'test-running',
        `Test ${test.number} is running. Wait for the result, or run lab stop.`,
      )
    const verdict = test
      ? aboutTest(test, unfinished(context.history, test) ?? (await judge(context, test)))
      : await untested(context)
    return (verdict.status === 'fail' && unobservable(context, sources)) || verdict
  }
  return { mode: 'latest', check }
}

function aboutTest({ number, evidence }: TestRecord, verdict: Verdict): Verdict {
  const advice = verdict.status === 'pass' ? '' : ' Run lab start to test again.'
  return {
    ...verdict,
    message: `Test ${number}: ${verdict.message}${advice}`,
    evidence: [...new Set([...evidence, ...verdict.evidence])],
  }
}

function unfinished(history: History, test: TestRecord): Verdict | undefined {
  const { stopped, why = '' } = test.findings
  const stop = Object.entries(STOPS).find(([code]) => code === stopped)
  if (stop) return fail(stop[0], stop[1](String(why).replace(/\.$/, '')))
  const undone = undoneFault(history, test)
  if (!undone) return undefined
  const repair = FAULTS.find((each) => REPAIRS[each] === undone.fault)
  const message = `A script undid the test’s fault with lab ${repair} ${undone.target}, which would be impossible in production.`
  return fail('disturbed', message, undone.evidence)
}

/** A script may fence a machine with `lab`, and take its own measure back. It may not repair what the test has broken. */
function undoneFault(history: History, { window }: TestRecord): Fault | undefined {
  const faults = history
    .faults()
    .filter(({ ms, seen }) => !seen && ms >= window.from && ms <= window.to)
  return faults.find((end, i) => {
    if (end.phase !== 'end' || end.by === 'schedule') return false
    const begun = faults.slice(0, i).filter(({ phase }) => phase === 'begin')
    const ofTest = begun.filter(({ by, fault }) => by === 'schedule' && fault === end.fault)
    // A degradation ends with its node's power, and a cut can be ended from either side.
    const isFenced = begun.some(
      ({ by, fault, target }) =>
        by !== 'schedule' && fault === 'power-off' && target === end.target,
    )
    const isSame = ({ target, from }: Fault) => target === end.target || from?.includes(end.target)
    return ofTest.some(isSame) && !(isFenced && end.fault !== 'unplug')
  })
}
