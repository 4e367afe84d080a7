import { expect, test } from 'vitest'
import { type LessonPart, mistakeInPart, partsOf } from './lesson-parts.ts'

const course: readonly LessonPart[] = [
  { id: 'alone', lab: 'a' },
  { id: 'one', lab: 'b' },
  { id: 'two', lab: 'b', continues: 'one' },
  { id: 'three', lab: 'b', continues: 'one' },
  { id: 'again', lab: 'b' },
]

test('every part finds all parts, and a lesson that only has the same lab is not one of them', () => {
  const found = course.map((lesson) => partsOf(lesson, course).map(({ id }) => id))
  const split = ['one', 'two', 'three']
  expect(found).toEqual([['alone'], split, split, split, ['again']])
  expect(course.flatMap((lesson) => mistakeInPart(lesson, course) ?? [])).toEqual([])
})

test.each([
  [{ lab: 'b', continues: 'none' }, 'there is no lesson none'],
  [{ lab: 'a', continues: 'again' }, 'the same lab as again'],
  [{ lab: 'b', continues: 'one' }, 'directly after one'],
  [{ lab: 'b', continues: 'last' }, 'directly after last'],
])('a last lesson with %j is a mistake', (fields, words) => {
  const last = { id: 'last', ...fields }
  expect(mistakeInPart(last, [...course, last])).toContain(words)
})
