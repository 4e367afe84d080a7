/** Judges an answer about etcd by the members' last report. */
import type { Finding } from '../../src/grading/index.ts'

/**
 * How long a member's last answer is valid, in ms. Members are queried twice a second, and answer or time out within
 * another second.
 */
const TOLD_WITHIN_MS = 2_000

/**
 * Returns what `ask` finds at `ms`. The members may not have reported since then, because an answer is judged as soon
 * as the learner gives it. In that case, returns what `ask` finds at the time of their last report.
 */
export function lastTold<T>(ask: (ms: number) => Finding<T>, ms: number): Finding<T> {
  const found = ask(ms)
  const recent = found.seen === 'unknown' && found.gap.from > ms - TOLD_WITHIN_MS
  return recent ? ask(found.gap.from - 1) : found
}
