import { expect, test } from 'vitest'
import {
  NOTHING,
  readGate,
  readLessons,
  readVitest,
  tallyOfExit,
  tallyOfGate,
  tallyOfLessons,
  tallyOfPlaywright,
  tallyOfVitest,
  withCrash,
  wrongFiles,
  wrongLabs,
  wrongLessons,
} from './tally.ts'

const failedFile = {
  name: 'a.test.ts',
  status: 'failed',
  message: 'no such file',
  assertionResults: [],
}
const failedTest = {
  name: 'b.test.ts',
  status: 'failed',
  assertionResults: [
    { status: 'passed', fullName: 'counts', failureMessages: [] },
    { status: 'failed', fullName: 'adds', failureMessages: ['expected 1\n  to be 2'] },
  ],
}

const vitest = (...testResults: readonly object[]) =>
  readVitest(JSON.stringify({ testResults })) ?? []

test('vitest failures include failed tests and files that could not be loaded', () => {
  const files = vitest(failedFile, failedTest)
  expect(tallyOfVitest(files)).toEqual({
    passed: 1,
    failed: 2,
    failures: ['a.test.ts: no such file', 'b.test.ts adds: expected 1 to be 2'],
    flaky: [],
  })
  expect(wrongFiles(files)).toEqual(['a.test.ts', 'b.test.ts'])
  expect(readVitest('')).toBeNull()
})

test('a test file that passes on its second run counts as passed', () => {
  const [counts, adds] = failedTest.assertionResults
  const mended = {
    ...failedTest,
    status: 'passed',
    assertionResults: [counts, { ...adds, status: 'passed' }],
  }
  const found = { ...mended, name: 'a.test.ts' }
  const first = vitest(failedFile, failedTest)
  expect(tallyOfVitest(first, vitest(found, mended))).toMatchObject({ passed: 3, failures: [] })
  const stillGone = tallyOfVitest(first, vitest(failedFile, mended))
  expect(stillGone).toMatchObject({ passed: 2, failures: ['a.test.ts: no such file'] })
  expect(stillGone.flaky).toEqual(['b.test.ts adds: expected 1 to be 2'])
})

test('Playwright’s flaky tests count as passed, and its errors outside tests as failures', () => {
  const stats = { expected: 3, flaky: 1, unexpected: 2, skipped: 1 }
  const spec = (title: string, status: string) => {
    return { title, file: 'dock.spec.ts', line: 7, tests: [{ status }] }
  }
  const inner = { specs: [spec('splits', 'unexpected'), spec('closes', 'expected')] }
  const suites = [{ specs: [spec('opens', 'unexpected'), spec('moves', 'flaky')], suites: [inner] }]
  const errors = [{ message: 'no browser' }]
  expect(tallyOfPlaywright(JSON.stringify({ stats, suites, errors }))).toEqual({
    passed: 4,
    failed: 3,
    failures: ['dock.spec.ts:7 opens', 'dock.spec.ts:7 splits', 'no browser'],
    flaky: ['dock.spec.ts:7 moves'],
  })
})

test('a line of the gate passes if its result is the expected one', () => {
  const line = { lab: 'tour', run: 'solution', code: 'ok', ms: 1 }
  const lines = readGate(
    JSON.stringify([
      { ...line, expected: 'pass', got: 'pass' },
      { ...line, expected: 'pass', got: 'fail' },
    ]),
  )
  expect(tallyOfGate(lines ?? [])).toEqual({
    passed: 1,
    failed: 1,
    failures: ['tour solution: expected pass, got fail (ok)'],
    flaky: [],
  })
  expect(wrongLabs(lines ?? [])).toEqual(['tour'])
  expect(readGate('{"error":{"code":"x"}}')).toBeNull()
  expect(readGate('')).toBeNull()
})

test('lessons are counted by block, and a lesson without its lab is one failure', () => {
  const block = { place: 'etcd/quorum.mdx:9', problem: 'exit 1', output: 'gone' }
  const ran = {
    lesson: 'etcd/quorum',
    problem: '',
    blocks: [
      { ...block, place: 'etcd/quorum.mdx:5', ok: true },
      { ...block, ok: false },
    ],
  }
  const without = { lesson: 'etcd/two', problem: 'no lab', blocks: [] }
  const lessons = readLessons(JSON.stringify([ran, without])) ?? []
  expect(tallyOfLessons(lessons)).toEqual({
    passed: 1,
    failed: 2,
    failures: ['etcd/quorum.mdx:9: exit 1 gone', 'etcd/two: no lab'],
    flaky: [],
  })
  expect(wrongLessons(lessons)).toEqual(['etcd/quorum', 'etcd/two'])
  expect(readLessons('{"error":{}}')).toBeNull()
})

test('a lesson whose lab did not start passes only if all its blocks pass on the second try', () => {
  const first = [{ lesson: 'etcd/two', problem: 'no lab', blocks: [] }]
  const again = (...oks: readonly boolean[]) => {
    const blocks = oks.map((ok, line) => ({ ok, place: `two:${line}`, problem: '', output: '' }))
    return [{ lesson: 'etcd/two', problem: '', blocks }]
  }
  expect(tallyOfLessons(first, again(true, true))).toEqual({
    ...NOTHING,
    passed: 1,
    flaky: ['etcd/two: no lab'],
  })
  expect(tallyOfLessons(first, again(true, false)).failed).toBe(1)
  expect(tallyOfLessons(first, first).failed).toBe(1)
  expect(tallyOfLessons(first, []).failed).toBe(1)
})

test('a run that fails and then passes counts as passed and is listed as flaky', () => {
  const line = { lab: 'tour', expected: 'pass', code: 'ok', ms: 1 }
  const came = (run: string, got: string) => ({ ...line, run, got })
  const first = [came('solution', 'fail'), came('untouched', 'pass'), came('wrong/a', 'error')]
  const again = [came('solution', 'pass'), came('untouched', 'fail'), came('wrong/a', 'error')]
  expect(tallyOfGate(first, again)).toEqual({
    passed: 2,
    failed: 1,
    failures: ['tour wrong/a: expected pass, got error (ok)'],
    flaky: ['tour solution: expected pass, got fail (ok)'],
  })
})

test('a runner that crashes counts as a failure, even if all its tests passed', () => {
  const [none, three] = [NOTHING, { ...NOTHING, passed: 3 }]
  const crashed = (how: string) => ({ failed: 1, failures: [how] })
  expect(withCrash(null, 1)).toEqual({ ...none, ...crashed('exit status 1') })
  expect(withCrash(null, 0)).toEqual({ ...none, ...crashed('no report') })
  expect(withCrash(null, null)).toEqual({ ...none, ...crashed('ended by a signal') })
  expect(withCrash(three, 1)).toEqual({ ...three, ...crashed('exit status 1') })
  const told = { passed: 3, failed: 2, failures: ['a', 'b'], flaky: [] }
  expect(withCrash(told, 1)).toEqual(told)
  expect(withCrash(three, 0)).toEqual(three)
})

test('a tool counts as one test', () => {
  expect(tallyOfExit(0)).toEqual({ ...NOTHING, passed: 1 })
  expect(tallyOfExit(null)).toEqual({ ...NOTHING, failed: 1, failures: ['ended by a signal'] })
})
