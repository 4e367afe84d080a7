/** How a learner is doing, in one word. */
import type { SeatStanding } from '../../wire/class-api.ts'
import { CLASS_LIMITS } from './limits.ts'
import { median } from './median.ts'

export interface SeatFacts {
  readonly hasFlag: boolean
  /** Whether a page of the learner is connected. */
  readonly isHere: boolean
  /** Whether the learner has passed the lab of the class's lesson, or the tasks of that part of a lesson. */
  readonly isDone: boolean
  /** Time since the learner last did something; null if nothing is known yet. */
  readonly quietMs: number | null
  /** Time since the last pass. */
  readonly sinceProgressMs: number
  /** How often the learner has checked a task that fails for the same reason each time. */
  readonly tries: number
  /** How long the others took for the task that this learner is working on. */
  readonly othersMs: readonly number[]
}

export function standingOf(facts: SeatFacts): SeatStanding {
  if (facts.hasFlag) return 'hand'
  if (facts.isDone) return 'done'
  if (!facts.isHere) return 'away'
  if (facts.quietMs !== null && facts.quietMs > CLASS_LIMITS.idleMs) return 'idle'
  return isStuck(facts) ? 'stuck' : 'working'
}

function isStuck({ tries, othersMs, sinceProgressMs }: SeatFacts): boolean {
  if (tries >= CLASS_LIMITS.stuckTries) return true
  if (othersMs.length < CLASS_LIMITS.medianFrom) return false
  return sinceProgressMs > CLASS_LIMITS.stuckMedians * (median(othersMs) ?? 0)
}
