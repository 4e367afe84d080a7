import { expect, test } from 'vitest'
import { lessonsOnRoute, timeFor } from './routes.ts'

const course = [
  { id: 'a', minutes: 20 },
  { id: 'b', minutes: 25 },
  { id: 'b-2', minutes: 15, firstPart: 'b' },
  { id: 'c', minutes: undefined },
]
const route = (...lessons: string[]) => ({ id: 'short', label: '', about: '', lessons })

test('a route has its own order, and all parts of a split lesson', () => {
  expect(lessonsOnRoute(route('b', 'a'), course).map(({ id }) => id)).toEqual(['b', 'b-2', 'a'])
})

test.each(['gone', 'b-2'])('a route cannot name %s', (id) => {
  expect(() => lessonsOnRoute(route('a', id), course)).toThrow(`The route short names ${id},`)
})

test('the time is the sum of the lessons’ minutes', () => {
  const times = [course.slice(0, 2), course, [...course, ...course.slice(0, 1)]].map(timeFor)
  expect(times).toEqual(['45 min', '1 h', '1 h 20 min'])
})
