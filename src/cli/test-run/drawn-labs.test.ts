import { expect, test } from 'vitest'
import { drawLabs } from './drawn-labs.ts'

const LABS = Array.from({ length: 26 }, (_, index) => `lab-${index}`)

test('a key always draws the same third of the labs', () => {
  expect(drawLabs(LABS, 'a')).toHaveLength(9)
  expect(drawLabs(LABS.toReversed(), 'a').toReversed()).toEqual(drawLabs(LABS, 'a'))
})

test('every lab is drawn within a few commits', () => {
  const drawn = Array.from({ length: 20 }, (_, commit) => drawLabs(LABS, `commit-${commit}`))
  expect(new Set(drawn.flat())).toEqual(new Set(LABS))
})

test('a course with a single lab still has its gate', () => {
  expect(drawLabs(['only'], 'a')).toEqual(['only'])
})
