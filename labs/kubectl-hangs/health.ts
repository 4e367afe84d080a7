/** What the director and the grader both need to know: whether the administrators are served. */
import {
  type Finding,
  type GraderContext,
  type Interval,
  isAtMost,
  soFar,
  userWriteLatency,
  userWritesUp,
} from '../../src/grading/index.ts'
import { PATIENCE_MS, STABLE_MS } from './limits.ts'

type Lab = Pick<GraderContext, 'history' | 'now'>

/** The latest period for which the recorder has its answers, if every write of an administrator was fast in it. */
export function servedLately({ history, now }: Lab): Interval | undefined {
  const readyMs = history.readyMs ?? Infinity
  const { to } = soFar(userWritesUp(history), { from: readyMs, to: now() })
  const window = { from: to - STABLE_MS, to }
  const isFast = userWriteLatency(history, window).worst.atMost <= PATIENCE_MS
  return window.from >= readyMs && isFast ? window : undefined
}

/** Whether the writes of an administrator were fast for most of `window`. */
export function mostlyServed({ history }: Lab, window: Interval): Finding<unknown> {
  const { median, gap } = userWriteLatency(history, window)
  return isAtMost(median, PATIENCE_MS, gap)
}
