/** Judges the answer to "what did it cost?" against what the recorder saw between the failure and its repair. */
import { hasLeader } from '../../labs/shared/leaders.ts'
import { COST_TRIES, INTERRUPTED_MS, READING_ERROR_MS } from '../../labs/drills/limits.ts'
import {
  type GraderContext,
  type History,
  type Reader,
  type Said,
  type Timeline,
  type Verdict,
  appUp,
  downtime,
  fail,
  oneOf,
  pass,
  seconds,
  unobservable,
  writesUp,
} from '../../src/grading/index.ts'
import type { Drill } from './drill.ts'
import { overMs } from './repair.ts'
import { withTries } from './tries.ts'

const WORK = ['writes', 'scheduling', 'controllers', 'web'] as const
type Work = (typeof WORK)[number]

const FACTS: Readonly<Record<Work, (history: History) => Timeline>> = {
  writes: writesUp,
  scheduling: (history) => hasLeader(history, 'kube-scheduler'),
  controllers: (history) => hasLeader(history, 'kube-controller-manager'),
  web: (history) => appUp(history, 'web'),
}

const readWord = oneOf([...WORK, 'nothing'], {
  also: { scheduler: 'scheduling', 'controller-manager': 'controllers', none: 'nothing' },
})

/** Reads a list such as `writes web` or `scheduling and controllers`. `nothing` is the empty list. */
const readCost: Reader<readonly Work[]> = (text) => {
  const said = new Set<Work | 'nothing'>()
  for (const word of text.split(/(?:[\s,;+]|\band\b)+/).filter((each) => each !== '')) {
    const reading = readWord(word)
    if (!('said' in reading)) return reading
    said.add(reading.said)
  }
  const named = WORK.filter((work) => said.has(work))
  return said.has('nothing') === (named.length === 0)
    ? { said: named }
    : {
        code: 'unclear-answer',
        why: 'Answer with either "nothing" or a list of what was down.',
      }
}

export function costStated(context: GraderContext, drill: Drill): Verdict | Promise<Verdict> {
  const over = overMs(context, drill)
  if (over === undefined) {
    return (
      unobservable(context, ['answers']) ??
      fail(
        'not-over-yet',
        'The impact is not known until the failure is over. Restore the cluster first.',
      )
    )
  }
  return withTries(context, {
    task: `cost-${drill.number}`,
    tries: COST_TRIES,
    sinceMs: over,
    read: readCost,
    judge: (answer) => judgeCost(context.history, drill, over, answer),
  })
}

/**
 * An answer must name the work that certainly stopped before the repair. It may also name work that stopped for about
 * as long as the limit, or after the repair, or while the recorder could not see it.
 */
function judgeCost(
  history: History,
  { sinceMs, nextMs, evidence }: Drill,
  over: number,
  { said, ms }: Said<readonly Work[]>,
): Verdict {
  const untilRepair = { from: sinceMs, to: over }
  const untilAnswer = { from: sinceMs, to: Math.min(ms, nextMs) }
  const costs = WORK.map((work) => {
    const { holding, gaps } = FACTS[work](history)
    const up = [...holding, ...history.pauses()]
    const seenMs = downtime(up, untilRepair, gaps).atLeast
    const isRight = said.includes(work)
      ? downtime(up, untilAnswer, gaps).atMost >= INTERRUPTED_MS - READING_ERROR_MS
      : seenMs <= INTERRUPTED_MS + READING_ERROR_MS
    return { isRight, words: `${work} ${seconds(seenMs)} s` }
  })
  if (!costs.every(({ isRight }) => isRight)) {
    return fail('not-the-cost', 'That does not match the timeline for this drill.', evidence)
  }
  const times = costs.map(({ words }) => words).join(', ')
  return pass(`Downtime before the fix: ${times}.`, evidence)
}
