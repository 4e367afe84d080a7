import { expect, test } from 'vitest'
import { FAULT_HOLDS_MS, MAX_MINUTES, MIN_MINUTES } from './limits.ts'
import { budgetsOf, pointsOf, settingsOf } from './rules.ts'
import { scheduleOf } from './schedule.ts'

const SEEDS = Array.from({ length: 20 }, (_, seed) => seed)
const kindsOf = (seed: number, game: number): string =>
  scheduleOf(seed, game, 15)
    .map(({ kind }) => kind)
    .join(' ')

test('the seed decides the faults, and the next game has others', () => {
  expect(kindsOf(7, 1)).toBe(kindsOf(7, 1))
  expect(kindsOf(7, 2)).not.toBe(kindsOf(7, 1))
  expect(new Set(SEEDS.map((seed) => kindsOf(seed, 1))).size).toBeGreaterThan(10)
})

test('a game of any length hits every weakness, and each fault is over before the next one', () => {
  for (let minutes = MIN_MINUTES; minutes <= MAX_MINUTES; minutes += 1) {
    for (const seed of SEEDS) {
      const rounds = scheduleOf(seed, 1, minutes)
      const kinds = rounds.map(({ kind }) => kind).join(' ')
      for (const needed of ['worker-off', 'balancer-off', 'disk-lost server-frozen'])
        expect(kinds).toContain(needed)
      rounds.forEach(({ atMs }, i) => {
        expect(atMs + FAULT_HOLDS_MS).toBeLessThan(rounds[i + 1]?.atMs ?? minutes * 60_000)
      })
    }
  }
})

test('a full game has the numbers that the lesson names', () => {
  const rounds = scheduleOf(7, 1, 15)
  const disk = rounds.findIndex(({ kind }) => kind === 'disk-lost')
  expect(rounds).toHaveLength(8)
  expect((rounds[disk + 1]?.atMs ?? 0) - (rounds[disk]?.atMs ?? 0)).toBeGreaterThan(240_000)
  expect(budgetsOf(15)).toEqual({ writes: 45_000, app: 36_000 })
})

test('only a full game earns all points', () => {
  expect([3, 14, 15, 30].map(pointsOf)).toEqual([1, 4, 5, 5])
})

test('`lab start` takes a length and the word instructor, and nothing else', () => {
  expect(settingsOf([])).toEqual({ minutes: 15, faults: 'seed' })
  expect(settingsOf(['instructor', '6'])).toEqual({ minutes: 6, faults: 'instructor' })
  for (const words of [['2'], ['31'], ['3.5'], ['1e1'], ['now'], ['3', '4'], ['']])
    expect(settingsOf(words)).toBeNull()
})
