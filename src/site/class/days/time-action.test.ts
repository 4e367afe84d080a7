import { expect, test } from 'vitest'
import { timeAction } from './time-action.ts'

const at = (day: number, clock: string) => `2026-12-${day}T${clock}:00.000Z`
const OPEN = { openedAt: at(10, '08:00'), endsAt: at(10, '17:00'), closedAt: null }

test.each([
  ['ends today', {}, 'minutes'],
  ['is closed', { endsAt: null, closedAt: at(10, '09:00') }, 'minutes'],
  ['has daily hours', { endsAt: at(12, '17:00'), pausesAt: at(10, '17:00') }, 'minutes'],
  ['is paused', { endsAt: at(12, '17:00'), continuesAt: at(11, '09:00') }, 'continue'],
  ['ends in two days', { endsAt: at(12, '17:00') }, 'pause'],
  ['has no end', { endsAt: null }, 'end'],
  [
    'meets today, and has homework',
    { endsAt: at(31, '17:00'), meetsUntil: at(10, '17:00') },
    'minutes',
  ],
  ['lasts weeks', { endsAt: at(31, '17:00') }, 'day'],
  ['is a course without an end', { endsAt: null, isLms: true as const }, null],
])('the first button of a class that %s', (_, state, action) => {
  expect(timeAction({ ...OPEN, ...state }, Date.parse(at(10, '10:00')))).toBe(action)
})
