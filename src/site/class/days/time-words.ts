/** Where a class is in its time, in a few words for its staff. */
import { clockWords } from '../../../lib/words.ts'
import type { ClassListing } from '../../../wire/class-api.ts'
import { plannedEnd } from '../../../wire/days-api.ts'
import { timeLeft } from '../../seat/time-left.ts'

export function classTimeWords(state: Omit<ClassListing, 'learners'>, nowMs: number): string {
  const left = timeLeft(state, nowMs)
  if (left?.pause === 'now') return left.words
  const end = state.pausesAt ?? plannedEnd(state)
  if (end === null) return 'no end set'
  return left ? `${left.words} (${clockWords(end, nowMs)})` : `closes ${clockWords(end, nowMs)}`
}
