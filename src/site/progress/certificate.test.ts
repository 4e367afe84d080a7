import { expect, test } from 'vitest'
import { certificateOf } from './certificate.ts'
import type { CourseOutline, Known } from './outline.ts'

const course: CourseOutline = [
  {
    label: 'Start',
    lessons: [
      { id: 'welcome', href: '/welcome/', title: 'Welcome', lab: 'tour', questions: [] },
      { id: 'reading', href: '/reading/', title: 'Reading', lab: undefined, questions: ['q'] },
    ],
  },
  {
    label: 'etcd',
    lessons: [{ id: 'quorum', href: '/quorum/', title: 'Quorum', lab: 'quorum', questions: [] }],
  },
]
const T = (day: number) => `2026-03-0${day}T10:00:00.000Z`
const known: Known = {
  passedLabs: ['tour'],
  labResults: [
    { lab: 'tour', score: 3, max: 3, at: T(2) },
    { lab: 'quorum', score: 4, max: 7, at: T(3) },
  ],
  lessons: [{ id: 'welcome', seenAt: T(1), lastSeenAt: T(9), doneAt: T(2) }],
  questions: [{ lesson: 'reading', question: 'q', given: ['1'], right: true, at: T(4) }],
  solutions: [],
}

test('a partial certificate lists only passed labs, with their points and dates', () => {
  expect(certificateOf(course, known, () => 7)).toEqual({
    complete: false,
    tallies: {
      lessons: { done: 1, of: 3 },
      labs: { done: 1, of: 2 },
      points: { done: 7, of: 10 },
      questions: { done: 1, of: 1 },
    },
    modules: [
      {
        label: 'Start',
        labs: { done: 1, of: 1 },
        passed: [{ title: 'Welcome', score: 3, max: 3, at: T(2) }],
      },
      { label: 'etcd', labs: { done: 0, of: 1 }, passed: [] },
    ],
    first: T(1),
    last: T(4),
  })
})

test('a certificate is complete when every lab is passed, but never for an empty course', () => {
  const all = {
    ...known,
    passedLabs: ['tour', 'quorum'],
    labResults: [known.labResults[0]!, { lab: 'quorum', score: 7, max: 7, at: T(5) }],
  }
  expect(certificateOf(course, all, () => 7)).toMatchObject({ complete: true, last: T(5) })
  expect(certificateOf([], all, () => 7).complete).toBe(false)
})

test('a certificate without progress has no dates', () => {
  const nothing = { passedLabs: [], labResults: [], lessons: [], questions: [], solutions: [] }
  expect(certificateOf(course, nothing, () => 7)).toMatchObject({ first: null, last: null })
})

test.each([
  [['base', 'knative', 'linkerd'], true],
  [['base', 'drills'], true],
  [['base', 'knative'], false],
  [['base'], false],
  [['knative', 'linkerd', 'drills'], false],
])('a certificate needs the basic labs and one whole track: %j', (passedLabs, complete) => {
  const module = (lab: string) => ({
    label: lab,
    lessons: [{ id: lab, href: `/${lab}/`, title: lab, lab, questions: [] }],
  })
  const tracks = [
    module('base'),
    { ...module('knative'), track: 'add-ons' },
    { ...module('linkerd'), track: 'add-ons' },
    { ...module('drills'), track: 'production' },
  ]
  expect(certificateOf(tracks, { ...known, passedLabs }, () => 7).complete).toBe(complete)
})

test('the lab of a split lesson is listed once', () => {
  const first = { id: 'a', href: '/a/', title: 'A', lab: 'tour', questions: [] }
  const lessons = [first, { ...first, id: 'b', title: 'B', firstPart: 'a' }]
  const [module] = certificateOf([{ label: 'M', lessons }], known, () => 3).modules
  expect(module).toMatchObject({ labs: { done: 1, of: 1 }, passed: [{ title: 'A' }] })
})

test('a lab that needs kind counts only once it is passed, and reading its lesson is enough', () => {
  const lesson = { id: 'mesh', href: '/mesh/', title: 'Mesh', lab: undefined, questions: [] }
  const withKind = [...course, { label: 'Mesh', lessons: [{ ...lesson, kindLab: 'mesh' }] }]
  const read = { id: 'mesh', seenAt: T(1), lastSeenAt: T(1), doneAt: T(1) }
  const reader = { ...known, passedLabs: ['tour', 'quorum'], lessons: [read] }
  expect(certificateOf(withKind, reader, () => 1)).toMatchObject({
    complete: true,
    tallies: { labs: { done: 2, of: 2 }, lessons: { done: 3 } },
  })
  const passedLabs = [...reader.passedLabs, 'mesh']
  const labResults = [...known.labResults, { lab: 'mesh', score: 5, max: 5, at: T(5) }]
  const { tallies, modules } = certificateOf(
    withKind,
    { ...reader, passedLabs, labResults },
    () => 1,
  )
  expect(tallies.labs).toEqual({ done: 3, of: 3 })
  expect(modules.at(-1)?.passed).toEqual([{ title: 'Mesh', score: 5, max: 5, at: T(5) }])
})

test('a certificate does not need an elective lab, and an elective does not replace another lab', () => {
  const lesson = (lab: string) => ({ id: lab, href: `/${lab}/`, title: lab, lab, questions: [] })
  const lessons = [lesson('drills'), lesson('upgrade')]
  const withElective = [...course, { label: 'P', track: 'p', electives: ['upgrade'], lessons }]
  const isEarned = (lab: string) =>
    certificateOf(withElective, { ...known, passedLabs: ['tour', 'quorum', lab] }, () => 7).complete
  expect([isEarned('drills'), isEarned('upgrade')]).toEqual([true, false])
})
