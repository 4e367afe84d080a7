import { afterEach, expect, test, vi } from 'vitest'
import type { PersonSummary } from '../../wire/person.ts'
import { update } from '../lab-state/store.ts'
import { errorWords } from './error-block.ts'

const ANN: PersonSummary = { role: 'learner', name: 'Ann', seat: 1 }
const TELL = 'If this continues, tell your instructor.'
const failed = (hint: string) => ({ code: 'boot-failed', message: 'The lab did not start', hint })

afterEach(() => vi.unstubAllGlobals())

test.each([
  '`halab doctor` reports what this machine lacks.',
  'Start it again with “npm start”; labs keep running without it.',
  'Set HALAB_STATE to a folder on another disk.',
  'Use --engine namespaces, which pulls no images.',
  'The link is in server.json.',
  'The server’s log says more.',
  "The agent's log: agent.log.",
  'Free some space on the disk that has /var/lib/halab.',
])('only those who run the machine read: %s', (hint) => {
  update({ person: ANN })
  expect(errorWords(failed(hint))).toBe(`The lab did not start. ${TELL}`)
  const others: PersonSummary[] = [
    { ...ANN, hasOwnMachine: true },
    { role: 'owner', name: '', seat: null },
  ]
  for (const person of others) {
    update({ person })
    expect(errorWords(failed(hint))).toBe(`The lab did not start. ${hint}`)
  }
})

test.each([
  'Turn it on: `lab power-on cp-1`.',
  'Ask the instructor to add a seat.',
  'Try kill cp-1/etcd.',
  'Import it into the halab version that exported it.',
])('a learner of a class reads: %s', (hint) => {
  update({ person: ANN })
  expect(errorWords(failed(hint))).toBe(`The lab did not start. ${hint}`)
})

test('a learner reads that the disk is full, and no path or grader’s file', () => {
  update({ person: ANN })
  const full = {
    code: 'disk-full',
    message: 'The disk is full: progress waits.',
    hint: 'Free some space on the disk that has /srv/halab/state.',
  }
  expect(errorWords(full)).toBe(`The disk is full: progress waits. ${TELL}`)
  const threw = { code: 'grader-threw', message: 'graders/tour.ts: the check of a threw: boom' }
  expect(errorWords(threw)).toBe(`Something has failed on the server. ${TELL}`)
})

test('a person who is about to join counts as a learner', () => {
  update({ person: null })
  const error = failed('Start it again with “npm start”.')
  vi.stubGlobal('location', new URL('https://course.example.org/join/'))
  expect(errorWords(error)).toContain(TELL)
  vi.stubGlobal('location', new URL('https://course.example.org/replay/'))
  expect(errorWords(error)).toContain('npm start')
})
