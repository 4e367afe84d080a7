/** Chooses what the first button of the class page does, by where the class is in its time. */
import type { ClassState } from '../../../wire/class-api.ts'
import { lastsWeeks } from '../../../wire/days-api.ts'

export type TimeAction = 'continue' | 'minutes' | 'day' | 'pause'

/** An end that is further away than this is on another day, so a few more minutes would help nobody. */
const FAR_MS = 12 * 3_600_000

type Timed = Pick<
  ClassState,
  'openedAt' | 'endsAt' | 'closedAt' | 'isLms' | 'hours' | 'continuesAt' | 'pausesAt'
>

/** Null for the course of a learning platform that has no end. */
export function timeAction(state: Timed, nowMs: number): TimeAction | null {
  const { endsAt, closedAt, isLms, continuesAt, pausesAt } = state
  if (continuesAt) return 'continue'
  if (closedAt !== null || pausesAt) return 'minutes'
  if (endsAt === null) return isLms ? null : 'pause'
  if (lastsWeeks(state)) return 'day'
  return Date.parse(endsAt) - nowMs > FAR_MS ? 'pause' : 'minutes'
}
