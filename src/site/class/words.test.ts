import { expect, test } from 'vitest'
import type { PersonSummary } from '../../wire/person.ts'
import { learner } from './testing.ts'
import { flagWords, tasksWords, taskWords, whyWords } from './words.ts'

test('a screen reader hears how many tasks have passed, and a dot has no code', () => {
  expect(tasksWords([])).toBe('No results yet.')
  const passed = { id: 'a', status: 'pass', code: null } as const
  const failed = { id: 'b', status: 'fail', code: 'leader-alive' } as const
  expect(tasksWords([passed, failed])).toBe('1 of 2 tasks passed.')
  expect(taskWords(failed, 'End the leader')).toBe('End the leader: not passed')
})

test('a tile has the verdict after an attempt, or if the learner needs attention', () => {
  const current = { id: 'a', number: 1, title: 'A', labTitle: 'Lab', why: 'No.', isTried: false }
  expect(whyWords(learner(1, { current }))).toBe('')
  expect(whyWords(learner(1, { current, standing: 'stuck' }))).toBe('No.')
  expect(whyWords(learner(1, { current: { ...current, isTried: true } }))).toBe('No.')
})

test('a flag says who is helping, and the owner recognises their own help', () => {
  const eva: PersonSummary = { role: 'helper', name: 'Eva', seat: null }
  const owner: PersonSummary = { role: 'owner', name: '', seat: null }
  const raised = (helper: string | null, note = 'Why?') =>
    learner(1, { flag: { at: '2026-12-23T11:59:00.000Z', note, helper } })
  expect(flagWords(eva, learner(1))).toBe('')
  expect(flagWords(eva, raised(null))).toBe('“Why?”')
  expect(flagWords(eva, raised('Eva'))).toBe('You are helping. “Why?”')
  expect(flagWords(owner, raised('Eva', ''))).toBe('Eva is helping.')
  expect(flagWords(owner, raised('Instructor', ''))).toBe('You are helping.')
})
