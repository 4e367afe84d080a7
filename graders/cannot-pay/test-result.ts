/** Judges the last test: the service must return by itself, and no order may be booked twice. */
import {
  TEST_BEGAN,
  TEST_ENDED,
  TEST_OFF,
  bookedTwice,
  recovery,
  service,
} from '../../labs/cannot-pay/health.ts'
import { LEDGER_LAG_MS, RECOVERY_MS } from '../../labs/cannot-pay/limits.ts'
import { allStable } from '../../labs/needs.ts'
import {
  type GraderContext,
  type Verdict,
  fail,
  judge,
  pass,
  seconds,
} from '../../src/grading/index.ts'
import { helpDuring } from '../help.ts'
import { stillOut, unaudited } from './outage.ts'

const RETRY = 'Change that, and run lab start again.'

export function testResult(context: GraderContext): Verdict {
  const { history } = context
  const began = history.notes(TEST_BEGAN).at(-1)
  if (!began) return stillOut(context) ?? fail('not-tested', 'No test has run yet. Run lab start.')
  const [off, ended] = [TEST_OFF, TEST_ENDED].map((topic) =>
    history.notes(topic).find(({ ms }) => ms >= began.ms),
  )
  if (!off || !ended) return fail('test-running', 'The test is running. Change nothing.')

  const worker = String(began.values.worker)
  const test = { from: began.ms, to: ended.ms }
  const evidence = [...began.evidence, ...ended.evidence]
  const twice = bookedTwice(history, test)
  if (twice) {
    return fail(
      'two-writers',
      `${worker} was cut off and kept running. After ${seconds(twice.from - began.ms)} s, a second writer booked the same orders. ${RETRY}`,
      [...evidence, ...twice.evidence],
    )
  }
  // A program that powers the lost worker off, or restarts it, is a right way.
  if (
    helpDuring(history, test).some(
      ({ fault, target }) => fault !== 'power-off' || target !== worker,
    )
  ) {
    const todo = 'so the test proves nothing. Run lab start again.'
    return fail('disturbed', `A machine or a cable was changed during the test, ${todo}`, evidence)
  }

  const failed = (what: string) => () => fail('no-recovery', `${what} ${RETRY}`, evidence)
  const afterOff = { from: off.ms + LEDGER_LAG_MS, to: ended.ms }
  return judge(allStable(history, recovery(history, worker), { from: began.ms, to: off.ms }), {
    no: failed(
      `${worker} was cut off, and the service did not return within ${RECOVERY_MS / 1000} s.`,
    ),
    yes: ({ from }) =>
      judge(allStable(history, service(history), afterOff), {
        no: failed(`The service returned, but stopped again when ${worker} lost its power.`),
        yes: () =>
          unaudited(history, test) ??
          pass(
            `${worker} was cut off, and the service returned after ${seconds(from - began.ms)} s. It also survived the power cut that followed, and no order was booked twice.`,
            evidence,
          ),
      }),
  })
}
