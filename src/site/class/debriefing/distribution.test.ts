import fc from 'fast-check'
import { expect, test } from 'vitest'
import { distributionOf, dotGrid, medianOf, ticksOf } from './distribution.ts'

const KILL = { from: 13, to: 22, why: '' }

test('a time is drawn on its own side of the theory’s ends', () => {
  const { step, columns } = distributionOf([12.9, 13, 22, 22.1], KILL)
  expect(step).toBe(1)
  expect([12, 13, 21, 22].map((index) => columns[index])).toEqual([[12.9], [13], [22], [22.1]])
})

test('a very slow run gets the last column, and does not stretch the axis', () => {
  const { end, columns, isCut } = distributionOf([16, 600], KILL)
  expect([end, columns.at(-1), isCut]).toEqual([48, [600], true])
})

test('every run gets one dot, and the dots fit their column', () => {
  const times = fc.array(fc.nat(900), { minLength: 1, maxLength: 200, size: 'max' })
  fc.assert(
    fc.property(times, (tenths) => {
      const seconds = tenths.map((each) => each / 10)
      expect(distributionOf(seconds, KILL).columns.flat()).toHaveLength(seconds.length)
      const { across, pitch } = dotGrid(seconds.length, 40, 250)
      expect(across * pitch).toBeLessThan(40.01)
      expect(Math.ceil(seconds.length / across) * pitch).toBeLessThan(250.01)
    }),
    { seed: 47, numRuns: 30 },
  )
})

test('the median, and the numbers on an axis', () => {
  expect([medianOf([1, 2, 9]), medianOf([1, 2, 3, 9])]).toEqual([2, 2.5])
  expect(ticksOf(-5.5, 27.5)).toEqual([-5, 0, 5, 10, 15, 20, 25])
})
