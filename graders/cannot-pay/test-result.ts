/** Judges a test: the service must return by itself, and no order may be booked twice. */
import { POWERED_OFF, bookedTwice, recovery, service } from '../../labs/cannot-pay/health.ts'
import { LEDGER_LAG_MS, RECOVERY_MS } from '../../labs/cannot-pay/limits.ts'
import {
  type GraderContext,
  type TestRecord,
  type Verdict,
  allStable,
  fail,
  judge,
  pass,
  seconds,
} from '../../src/grading/index.ts'
import { unaudited } from './outage.ts'

export function testResult({ history }: GraderContext, test: TestRecord): Verdict {
  const { from: cutMs, to: endMs } = test.window
  const worker = String(test.strikes[0]?.values.worker)
  const twice = bookedTwice(history, test.window)
  if (twice) {
    return fail(
      'two-writers',
      `${worker} was cut off and kept running. After ${seconds(twice.from - cutMs)} s, a second writer booked the same orders.`,
      twice.evidence,
    )
  }

  const failed = (what: string) => () => fail('no-recovery', what)
  const offMs = test.notes(POWERED_OFF)[0]?.ms ?? endMs
  return judge(allStable(history, recovery(history, worker), { from: cutMs, to: offMs }), {
    no: failed(
      `${worker} was cut off, and service was not restored within ${RECOVERY_MS / 1000} s.`,
    ),
    yes: ({ from }) =>
      judge(allStable(history, service(history), { from: offMs + LEDGER_LAG_MS, to: endMs }), {
        no: failed(`Service was restored, but went down again when ${worker} lost power.`),
        yes: () =>
          unaudited(history, test.window) ??
          pass(
            `${worker} was cut off, and service was restored after ${seconds(from - cutMs)} s. It also survived the power loss that followed, and no order was booked twice.`,
          ),
      }),
  })
}
