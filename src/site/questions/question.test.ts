import fc from 'fast-check'
import { describe, expect, it, test } from 'vitest'
import { type Question, judge, mistakeIn, shuffled } from './question.ts'

const single: Question = { kind: 'single', options: ['a', 'b'], answer: 'b' }
const multiple: Question = { kind: 'multiple', options: ['a', 'b', 'c'], answer: ['a', 'c'] }
const number: Question = { kind: 'number', answer: 13.5, tolerance: 1.5, unit: 's' }
const ordering: Question = { kind: 'ordering', answer: ['x', 'y', 'z'] }

test.each<[Question, readonly string[], string, string]>([
  [single, [], 'incomplete', 'Choose one'],
  [single, ['a'], 'wrong', 'you chose “a”'],
  [single, ['b'], 'right', 'Right.'],
  [multiple, [], 'incomplete', 'at least one'],
  [multiple, ['a'], 'wrong', 'chose 1 of the 2 right options.'],
  [multiple, ['a', 'b'], 'wrong', 'chose 1 of the 2 right options, and 1 wrong one'],
  [multiple, ['a', 'b', 'c'], 'wrong', 'chose 2 of the 2 right options, and 1'],
  [multiple, ['c', 'a'], 'right', 'Right.'],
  [number, [''], 'incomplete', 'Type a number'],
  [number, ['soon'], 'incomplete', 'soon is not a number of seconds'],
  [number, ['about 13 s'], 'right', 'close enough'],
  [number, ['−13'], 'wrong', 'you answered −13'],
  [number, ['11.9'], 'wrong', 'you answered 11.9'],
  [number, ['12'], 'right', 'close enough'],
  [number, ['13,5'], 'right', 'Right.'],
  [{ kind: 'number', answer: 3 }, ['4'], 'wrong', 'you answered 4'],
  [{ kind: 'number', answer: 3 }, ['three'], 'right', 'Right.'],
  [{ kind: 'number', answer: 3, unit: 'Pods' }, ['3 Pods'], 'right', 'Right.'],
  [ordering, ['x', 'z', 'y'], 'wrong', '1 of 3'],
  [ordering, ['x', 'y', 'z'], 'right', 'Right.'],
])('%o answered with %o is %s', async (question, given, state, words) => {
  const judgement = await judge(question, given)
  expect(judgement).toMatchObject({ state })
  expect(judgement.message).toContain(words)
})

describe('the displayed order', () => {
  const items = fc.uniqueArray(fc.string({ minLength: 1 }), { minLength: 2, maxLength: 8 })

  it('has the same items and is never the correct order', () => {
    fc.assert(
      fc.property(fc.string(), items, (id, right) => {
        const shown = shuffled(id, right)
        expect([...shown].sort()).toEqual([...right].sort())
        expect(shown).not.toEqual(right)
      }),
    )
  })

  it('is the same each time', () => {
    expect(shuffled('q', ['a', 'b', 'c', 'd'])).toEqual(shuffled('q', ['a', 'b', 'c', 'd']))
  })
})

test.each<[Question, string | null]>([
  [single, null],
  [multiple, null],
  [number, null],
  [ordering, null],
  [{ ...single, answer: 'c' }, 'answer "c" is not one of its options'],
  [{ ...multiple, answer: ['a', 'd'] }, 'answer "d" is not one of its options'],
  [{ ...multiple, answer: [] }, 'answer is empty'],
  [{ ...single, options: ['b'] }, 'at least two options'],
  [{ ...single, options: ['b', 'b'] }, '"b" is listed twice'],
  [{ kind: 'number', answer: Number.NaN }, 'not a number'],
  [{ ...number, tolerance: -1 }, 'tolerance is negative'],
  [{ kind: 'ordering', answer: ['x', 'x'] }, 'twice'],
])('the build checks %o for mistakes', (question, words) => {
  if (words === null) expect(mistakeIn(question)).toBeNull()
  else expect(mistakeIn(question)).toContain(words)
})
