/** Checks that no lease moves when a second controller is added as a standby. */
import {
  type GraderContext,
  type Interval,
  type Verdict,
  unobservable,
  fail,
  holdsFor,
  judge,
  lengthOf,
  pass,
  podsReady,
  seconds,
} from '../../src/grading/index.ts'
import { NAMESPACE, RECONCILERS, controllerTurns, linesOf } from './elections.ts'

/**
 * For how long no lease may move, in ms. With Knative's default timers a standby looks at each lease every 10 to 22 s,
 * so it would have taken over a lease within this time.
 */
const STILL_MS = 30_000
/** Time between the move of a lease and the beginning of the next period without a move, in ms. */
const AFTER_MOVE_MS = 1

/** Judges the task `no-lease-moves`. Codes: `one-controller`, `lease-moved`, `not-long-enough`, `not-held`. */
export function noLeaseMoves(context: GraderContext): Verdict {
  const { history } = context
  const two = podsReady(history, { namespace: NAMESPACE, owner: 'ReplicaSet/controller-' }, 2)
  const since = { from: history.readyMs ?? Infinity, to: context.now() }
  const turns = controllerTurns(history)
  const moves = turns
    .flat()
    .flatMap(({ holding }) => [holding.acquiredMs, holding.untilMs ?? Infinity])
  const still = two.holding.flatMap((stretch) => stretchesWithout(moves, stretch))
  const gaps = [...two.gaps, ...history.gaps('leases')]

  return judge(holdsFor(still, STILL_MS, since, gaps, history.pauses()), {
    yes(stretch) {
      const held = turns.flatMap((of) => of.find(({ holding }) => holds(holding, stretch)) ?? [])
      if (held.length < RECONCILERS) {
        return fail(
          'not-held',
          `Two controllers were Ready for long enough, but only ${held.length} of ${RECONCILERS} Leases were held. Wait until all of them are held.`,
          linesOf(held),
        )
      }
      const pods = [...new Set(held.map(({ holding }) => holding.node))].join(' and ')
      return pass(
        `Two controllers were Ready for ${seconds(lengthOf(stretch))} s, and all ${held.length} Leases stayed with ${pods}.`,
        [...two.evidence(stretch), ...linesOf(held)],
      )
    },
    no() {
      const last = two.holding.findLast(({ to }) => to > since.from)
      const blind = unobservable(context, ['leases', 'pods'])
      if (blind) return blind
      if (!last) {
        return fail(
          'one-controller',
          'The controller Deployment never had more than one Ready Pod. Scale it to two.',
        )
      }
      // Moves after the end of the last period with two Ready controllers count, too: a terminating controller is no
      // longer Ready, and releases its leases a moment later.
      const moved = Math.max(...moves.filter((ms) => ms > last.from && ms < since.to))
      return moved > 0
        ? fail(
            'lease-moved',
            `A Lease moved ${seconds(moved - last.from)} s after the second controller became Ready. Leave both controllers running for ${STILL_MS / 1000} s.`,
            two.evidence(last),
          )
        : fail(
            'not-long-enough',
            `Two controllers were Ready for ${seconds(Math.min(last.to, since.to) - last.from)} s, and no Lease moved. They must be Ready for ${STILL_MS / 1000} s.`,
            two.evidence(last),
          )
    },
  })
}

/** Splits a period at `moments`. The parts must not touch each other, because parts that touch would count as one. */
function stretchesWithout(moments: readonly number[], { from, to }: Interval): Interval[] {
  const inside = moments.filter((ms) => ms > from && ms < to).sort((a, b) => a - b)
  return [from, ...inside.map((ms) => ms + AFTER_MOVE_MS)]
    .map((start, i) => ({ from: start, to: inside[i] ?? to }))
    .filter((part) => part.from < part.to)
}

function holds(
  holding: { acquiredMs: number; untilMs: number | null },
  { from, to }: Interval,
): boolean {
  return holding.acquiredMs <= from && (holding.untilMs ?? Infinity) >= to
}
