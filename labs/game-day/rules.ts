/** The settings of a game, and what follows from them. The director and the grader both use these rules. */
import {
  APP_BUDGET_A_FAULT_MS,
  FULL_MINUTES,
  MAX_MINUTES,
  MINUTES_A_FAULT,
  MIN_MINUTES,
  TASK_POINTS,
  WRITES_BUDGET_A_FAULT_MS,
} from './limits.ts'

export const CONTROL_PLANES = ['cp-1', 'cp-2', 'cp-3'] as const
export const WORKERS = ['w-1', 'w-2'] as const
export const BALANCERS = ['lb-1', 'lb-2'] as const

export interface Settings {
  readonly minutes: number
  /** Where the faults come from. */
  readonly faults: 'seed' | 'instructor'
}

/** Reads the words after `lab start`: a number of minutes, `instructor`, both, or none. Null for anything else. */
export function settingsOf(words: readonly string[]): Settings | null {
  const [length = String(FULL_MINUTES), ...more] = words.filter((word) => word !== 'instructor')
  const minutes = /^\d+$/.test(length) ? Number(length) : 0
  if (more.length > 0 || minutes < MIN_MINUTES || minutes > MAX_MINUTES) return null
  return { minutes, faults: words.includes('instructor') ? 'instructor' : 'seed' }
}

/** The number of faults that are drawn: 4 for the shortest game, and 8 for a full one. */
export function faultsIn(minutes: number): number {
  return 3 + Math.floor(minutes / MINUTES_A_FAULT)
}

/** For how many ms writes and the application may fail in a game. */
export function budgetsOf(minutes: number): { readonly writes: number; readonly app: number } {
  const shares = faultsIn(minutes) + 1
  return { writes: shares * WRITES_BUDGET_A_FAULT_MS, app: shares * APP_BUDGET_A_FAULT_MS }
}

/** The points that a passed task earns. */
export function pointsOf(minutes: number): number {
  return Math.floor((TASK_POINTS * Math.min(minutes, FULL_MINUTES)) / FULL_MINUTES)
}

/** The sentence that says that a game is too short for all points; empty for a full game. */
export function shortGameWords(minutes: number): string {
  if (minutes >= FULL_MINUTES) return ''
  return ` A game of ${minutes} minutes is a rehearsal: each task earns ${pointsOf(minutes)} of its ${TASK_POINTS} points. Play ${FULL_MINUTES} minutes for all of them.`
}
