/** Judges the latest test in which the lab's director took each control plane machine away. */
import {
  CONTROL_PLANES,
  machinesOf,
  steadyWithout,
} from '../../labs/shared/built-cluster/drill-rules.ts'
import { OUTAGE_MS, RETURN_LIMIT_MS, STEADY_MS } from '../../labs/shared/built-cluster/limits.ts'
import {
  type GraderContext,
  type History,
  type Interval,
  type Verdict,
  fail,
  isAtMost,
  judge,
  listed,
  pass,
  seconds,
  writesLongestOutage,
  writesUp,
} from '../../src/grading/index.ts'

interface Round {
  readonly node: string
  /** While the machine was off. */
  readonly off: Interval
  /** When the machine had recovered, or the test stopped waiting for it. */
  readonly endMs: number
  readonly isBack: boolean
}

const AGAIN = 'and run lab start again.'

export function survivedDrill({ history }: GraderContext): Verdict {
  const start = history.notes('drill').at(-1)
  if (!start)
    return fail(
      'not-started',
      'The test has not run yet. Run lab start once the cluster is complete.',
    )
  const notes = history.notes('round').filter(({ ms }) => ms > start.ms)
  const rounds = notes.map(({ ms, values }): Round => ({
    node: String(values['node']),
    off: { from: Number(values['offMs']), to: Number(values['onMs']) },
    endMs: ms,
    isBack: values['back'] === true,
  }))
  const lost = rounds
    .map((round) => judgeRound(history, round))
    .find(({ status }) => status !== 'pass')
  if (lost) return lost
  const next = CONTROL_PLANES[rounds.length]
  if (next)
    return fail('still-testing', `The test is at ${next}. Leave the nodes alone until it is over.`)
  const longest = Math.max(...rounds.map(({ off }) => writesLongestOutage(history, off).atMost))
  return pass(
    `Each node was powered off in turn and came back. While one was off, writes failed for at most ${seconds(longest)} s at a time.`,
    notes.flatMap(({ evidence }) => evidence),
  )
}

function judgeRound(history: History, { node, off, endMs, isBack }: Round): Verdict {
  const machines = listed(machinesOf(history, node))
  const byHand = history
    .faults()
    .find(({ ms, by, seen }) => by !== 'schedule' && !seen && ms >= off.from && ms <= endMs)
  if (byHand)
    return fail(
      'disturbed',
      `${byHand.target} was changed by hand during the test. Leave the nodes alone ${AGAIN}`,
      byHand.evidence,
    )
  const evidence = writesUp(history).evidence(off)
  const outage = writesLongestOutage(history, off)
  const stopped = (what: string) =>
    fail(
      'writes-stopped',
      `Without ${machines}, ${what}. Find out what depends on it, ${AGAIN}`,
      evidence,
    )
  const unsteady = () =>
    steadyWithout(history, node, off, 'writes').seen === 'yes'
      ? fail(
          'kept-in-rotation',
          `HAProxy kept ${node} in rotation while it was off. Add health checks, ${AGAIN}`,
          evidence,
        )
      : stopped(`writes did not succeed for ${STEADY_MS / 1000} s in a row`)
  const returned = () =>
    isBack
      ? pass(`The cluster survived the loss of ${machines}.`)
      : fail(
          'not-back',
          `${machines} did not recover within ${RETURN_LIMIT_MS / 1000} s of powering on. Find the cause, fix it, ${AGAIN}`,
        )
  return judge(isAtMost(outage, OUTAGE_MS, off), {
    no: () => stopped(`no write succeeded for more than ${OUTAGE_MS / 1000} s`),
    yes: () =>
      judge(steadyWithout(history, node, off, 'balanced'), { yes: returned, no: unsteady }),
  })
}
