import { expect, test } from 'vitest'
import { halfOf } from './half-cores.ts'

test.each([
  [0b1n, 0b1n],
  [0b11n, 0b10n],
  [0b111n, 0b010n],
  [0b1101_0100n, 0b1001_0000n],
  [0b11n << 70n, 0b10n << 70n],
])('half of the cores in the mask %s is %s', (mask, half) => {
  expect(halfOf(mask)).toBe(half)
})
