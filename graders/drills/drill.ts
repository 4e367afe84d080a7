/** Finds a drill in the evidence: its failure comes from the seed, and its node and time from the lab's note. */
import { DRILL_BEGAN } from '../../labs/drills/direct.ts'
import { type Failure, drawFailures } from '../../labs/drills/failures.ts'
import {
  type Check,
  type GraderContext,
  type Verdict,
  fail,
  unobservable,
} from '../../src/grading/index.ts'

export interface Drill extends Failure {
  readonly node: string
  readonly sinceMs: number
  /** When the next drill began; `Infinity` until then. */
  readonly nextMs: number
  readonly evidence: readonly number[]
}

/** Creates a check that fails until the drill has begun, and leaves the verdict to `check` from then on. */
export function inDrill(
  number: number,
  check: (context: GraderContext, drill: Drill) => Verdict | Promise<Verdict>,
): Check {
  return (context) => {
    const notes = context.history.notes(DRILL_BEGAN)
    const [note, next] = [number, number + 1].map((n) =>
      notes.find(({ values }) => values['number'] === n),
    )
    const failure = drawFailures(context.seed)[number - 1]
    if (!note || !failure) {
      const how = number === 1 ? 'Run' : `Finish drill ${number - 1}, and then run`
      return (
        unobservable(context, ['faults']) ??
        fail('not-started', `Drill ${number} has not started. ${how} \`lab start\`.`)
      )
    }
    return check(context, {
      ...failure,
      node: String(note.values['node']),
      sinceMs: Number(note.values['sinceMs']),
      nextMs: Number(next?.values['sinceMs'] ?? Infinity),
      evidence: note.evidence,
    })
  }
}
