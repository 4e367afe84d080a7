/** Grades the learner's program by what the ledger has seen in the rounds of its tests. */
import { PATIENCE_SECONDS } from '../labs/own-controller/limits.ts'
import { type Findings, ROUNDS, type Round } from '../labs/own-controller/round.ts'
import { ROUND_ENDED } from '../labs/own-controller/test-run.ts'
import {
  type Note,
  type TaskCheck,
  type Verdict,
  agreed,
  counted,
  defineGrader,
  fail,
  judgeLastTest,
  listed,
  pass,
  seconds,
} from '../src/grading/index.ts'

export const grader = defineGrader({
  lab: 'own-controller',
  tasks: { kill: survived(['kill']), cut: survived(['cut']), all: survived(ROUNDS) },
})

const WHAT: Readonly<Record<Round, string>> = {
  kill: 'The leader was killed',
  cut: 'The leader was cut off from the API',
  freeze: 'The leader was frozen while one of its writes was in flight',
}

/** Judges the last test that had one of the `wanted` rounds. All of them must have passed in that test. */
function survived(wanted: readonly Round[]): TaskCheck {
  return judgeLastTest({
    sources: ['leases', 'processes'],
    untested: () =>
      fail('not-tested', 'Your controller has not been through this test yet. Run lab start.'),
    // A test names its rounds with its strike. Until then, it may be about any task.
    concerns: ({ strikes: [strike] }) =>
      !strike || wanted.some((round) => String(strike.values.rounds).includes(round)),
    judge(_, test) {
      const played = test.notes(ROUND_ENDED)
      const missing = new Set<unknown>(wanted)
      for (const note of played) {
        const verdict = judgeRound(note)
        missing.delete(note.values.round)
        if (verdict.status !== 'pass' || missing.size === 0) return verdict
      }
      const rounds = listed(played.map(({ values }) => String(values.round)))
      return fail(
        'not-all',
        `Your controller passed ${rounds}. This task needs all three rounds in one test.`,
      )
    },
  })
}

function judgeRound({ values, evidence }: Note): Verdict {
  const failed = (code: string, text: string) => fail(code, text, evidence)
  const { round, reached, twice, lost, refused, takeoverMs } = values as Findings & { round: Round }
  const what =
    reached === 'no-work' ? `The ${round} round had not injected its fault yet` : WHAT[round]
  if (reached === 'no-lease')
    return failed(
      'no-lease',
      "Orders were booked, but their writer does not match the Lease's holderIdentity. Use $IDENTITY for both.",
    )
  if (twice > 0)
    return failed(
      'booked-twice',
      `${what}, and ${counted(twice, 'order')} ${agreed(twice, 'was', 'were')} booked twice.`,
    )
  if (lost > 0 && reached !== 'no-work')
    return failed(
      'work-lost',
      `${what}, and work was lost because an order waited ${PATIENCE_SECONDS} s.`,
    )
  if (reached === 'no-work')
    return failed(
      'no-work',
      'Your controller must run in both Pods and book one order per second, but it did not. See kubectl logs -l app=controller.',
    )
  if (reached === 'no-takeover')
    return failed('no-takeover', `${what}, and no other process took over.`)
  const fenced =
    refused > 0 ? ` The ledger rejected ${counted(refused, 'write')} with a stale token.` : ''
  return pass(
    `${what}, and a new one took over after ${seconds(takeoverMs)} s. No order was lost or booked twice.${fenced}`,
    evidence,
  )
}
