/** Judges a test: writes become fast again with one slow disk, and continue with two. */
import { firstFast, keptWriting, slowness } from '../../labs/slow-motion/health.ts'
import { OUTAGE_MS, RECOVERY_MS } from '../../labs/slow-motion/limits.ts'
import {
  type GraderContext,
  type TestRecord,
  type Verdict,
  etcdLeaderAt,
  fail,
  judge,
  pass,
  seconds,
} from '../../src/grading/index.ts'

export function testPassed({ history }: GraderContext, test: TestRecord): Verdict {
  const [first, second] = test.strikes.map(({ values }) => String(values.node))
  const [from = 0, secondFrom] = test.strikes.map(({ ms }) => ms)
  const [firstMs, secondMs] = [Number(test.findings.firstMs), Number(test.findings.secondMs)]
  const stillSlow = (): Verdict => {
    const seen = slowness(history, firstMs) ?? 'writes had not been fast for long enough'
    const leader = etcdLeaderAt(history, firstMs)
    const leads = leader.seen === 'yes' ? ` The etcd leader was on ${leader.value.leader}.` : ''
    const when = `${RECOVERY_MS / 1000} s after the disk of ${first} became slow`
    return fail('still-slow', `${when}, ${seen}.${leads}`)
  }
  return judge(firstFast(history, { from, to: firstMs }), {
    no: stillSlow,
    yes(fast) {
      if (secondFrom === undefined) return stillSlow()
      const then = `With a slow disk on ${first}, writes were fast again after ${seconds(fast.from - from)} s. With a second one on ${second},`
      return judge(keptWriting(history, { from: secondFrom, to: secondMs }), {
        yes: () => pass(`${then} they continued.`),
        no: () =>
          fail('writes-stopped', `${then} they stopped for more than ${OUTAGE_MS / 1000} s.`),
      })
    },
  })
}
