import { expect, test } from 'vitest'
import type { PersonSummary } from '../../wire/person.ts'
import { noticeWords } from './notice-words.ts'
import { learner } from './testing.ts'

const owner: PersonSummary = { role: 'owner', name: '', seat: null }
const quiet = {
  closedAt: null,
  forgetAt: '2027-01-06T12:00:00.000Z',
  joinUrl: 'https://halab.example.org/join/#BCDF-GHJK',
  labs: { ready: {}, starting: 0, waiting: 0, trouble: null },
  seats: [learner(1)],
  seatLimit: 30,
  message: null,
}

test('a class without problems has no notice', () => {
  expect(noticeWords(quiet, owner)).toEqual([])
})

test('the owner learns that nobody else can open the address', () => {
  const local = { ...quiet, joinUrl: 'http://127.0.0.1:4000/join/#BCDF-GHJK' }
  expect(noticeWords(local, owner)[0]?.words).toMatch(/^Only browsers on this machine/)
  expect(noticeWords(local, { ...owner, role: 'helper' })).toEqual([])
})

test('a full machine and a full class are reported', () => {
  const trouble = { code: 'no-memory', message: 'Only 300 MiB are free', hint: 'End a lab.' }
  const full = { ...quiet, seatLimit: 1, labs: { ready: {}, starting: 2, waiting: 3, trouble } }
  expect(noticeWords(full, owner)).toEqual([
    { words: 'All seats are taken (1 of 1).' },
    { words: 'Labs that are starting: 2. Learners who are waiting for a lab: 3.' },
    { words: 'Only 300 MiB are free. Labs cannot be started.', hint: 'End a lab.' },
  ])
})

test('a closed class says only when its data is deleted', () => {
  const closed = { ...quiet, closedAt: '2026-12-23T12:00:00.000Z', seatLimit: 1 }
  expect(noticeWords(closed, owner)).toEqual([
    { words: 'The class is closed, and its labs are paused. Its data is deleted on 6 Jan 2027.' },
  ])
})

test('a full server is not said to hold learners up while none is waiting', () => {
  const trouble = { code: 'no-cpu', message: 'This machine has no CPU left for another lab' }
  expect(noticeWords({ ...quiet, labs: { ...quiet.labs, trouble } }, owner)).toEqual([
    {
      words:
        'This machine has no CPU left for another lab. No more labs are started in advance, but no learner is waiting.',
    },
  ])
})

test('a warning about the machine and a message with its sender have a line each', () => {
  const message = { id: 'm', text: 'Break', from: 'Maria', at: quiet.forgetAt, until: null }
  const warning = { code: 'class-limits', message: 'Labs have no limit', hint: 'Delegate one.' }
  expect(noticeWords({ ...quiet, message }, owner, [warning])).toEqual([
    { words: 'Labs have no limit.', hint: 'Delegate one.', isLasting: true },
    { words: 'Everyone sees: “Break” (from Maria)' },
  ])
})
