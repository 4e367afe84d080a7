import { expect, test } from 'vitest'
import { nextSeed } from './new-seed.ts'

test.each([0, 7, 2 ** 31 - 1])('the seed after %i is another valid seed', (present) => {
  const seed = nextSeed({ engine: 'namespaces' }, present)
  expect(seed).not.toBe(present)
  expect(seed).toBe(seed & 0x7fff_ffff)
})

test.each([
  [{ engine: 'namespaces', inClass: true }, 'belongs to a class'],
  [{ engine: 'kind', unattended: true }, 'runs the scripts of a command'],
  [{ engine: 'pods' }, 'runs as a Pod'],
] as const)('a lab with %j keeps its seed', (run, why) => {
  expect(() => nextSeed(run, 7)).toThrow(why)
})
