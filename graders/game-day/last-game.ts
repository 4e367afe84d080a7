/** The last game as the director's notes describe it, and the verdicts that all tasks have in common. */
import { INSTRUCTOR_FAULTS } from '../../labs/game-day/limits.ts'
import { pointsOf, shortGameWords } from '../../labs/game-day/rules.ts'
import {
  type GraderContext,
  type Interval,
  type Note,
  type Verdict,
  clip,
  counted,
  fail,
  lengthOf,
  pass,
  totalLength,
  unobservable,
} from '../../src/grading/index.ts'

export interface Game {
  readonly minutes: number
  readonly start: Note
  /** Absent while the game is running. */
  readonly end: Note | undefined
  /** From the start to the end, or to now. */
  readonly window: Interval
  /** The notes of this game that have a topic. */
  notes(topic: string): readonly Note[]
}

export function lastGame({ history, now }: GraderContext): Game | undefined {
  const start = history.notes('game').at(-1)
  if (!start) return undefined
  const all = history.notes()
  const own = all.slice(all.indexOf(start))
  const notes = (topic: string): Note[] => own.filter((note) => note.topic === topic)
  const [end] = notes('end')
  const window = { from: start.ms, to: end?.ms ?? now() }
  return { minutes: Number(start.values['minutes']), start, end, window, notes }
}

export function notStarted(context: GraderContext): Verdict {
  return (
    unobservable(context, ['faults']) ??
    fail('not-started', 'No game has started. Prepare the cluster, then run `lab start`.')
  )
}

/** The verdict while the game is running. `state`: a sentence about the task so far. */
export function playing(context: GraderContext, { minutes, window }: Game, state: string): Verdict {
  const playedMs = lengthOf(window) - totalLength(clip(context.history.pauses(), window))
  const left = counted(Math.max(1, Math.ceil(minutes - playedMs / 60_000)), 'minute')
  return (
    unobservable(context, ['faults']) ??
    fail('playing', `The game is running and ends within ${left}. ${state}`)
  )
}

/** A pass with the points for the game's length, unless the game has not been a real test. */
export function won(
  { history }: GraderContext,
  { minutes, start, end, window }: Game,
  message: string,
  evidence: readonly number[],
): Verdict {
  if (end?.values['early']) {
    return fail(
      'ended-early',
      'The game ended early because acknowledged orders had disappeared. Start a new game with `lab start`.',
      end.evidence,
    )
  }
  const injected = history
    .faults()
    .filter(({ by, phase }) => by === 'instructor' && phase === 'begin')
    .filter(({ ms }) => ms >= window.from && ms <= window.to)
  if (start.values['faults'] === 'instructor' && injected.length < INSTRUCTOR_FAULTS) {
    return fail(
      'too-few-faults',
      `An instructor injected ${counted(injected.length, 'fault')} during the game, but at least ${INSTRUCTOR_FAULTS} are required. Start a new game with \`lab start\`.`,
      start.evidence,
    )
  }
  return pass(message + shortGameWords(minutes), evidence, { points: pointsOf(minutes) })
}
