/** Counts the results in each runner's report. Pure: the functions get the text of a report. */

export interface Tally {
  readonly passed: number
  readonly failed: number
  /** One line per failure, printed last, because often only the end of the output is kept. */
  readonly failures: readonly string[]
  /** One line for each test that failed and then passed on the second try. It is not a failure, but it is reported. */
  readonly flaky: readonly string[]
}

export const NOTHING: Tally = { passed: 0, failed: 0, failures: [], flaky: [] }

export function add(a: Tally, b: Tally): Tally {
  return {
    passed: a.passed + b.passed,
    failed: a.failed + b.failed,
    failures: [...a.failures, ...b.failures],
    flaky: [...a.flaky, ...b.flaky],
  }
}

/** Counts a tool that only succeeds or fails as one test. */
export function tallyOfExit(exitCode: number | null): Tally {
  return exitCode === 0
    ? { ...NOTHING, passed: 1 }
    : { ...NOTHING, failed: 1, failures: [endOf(exitCode)] }
}

/**
 * Adds one failure if the runner failed although no test did: the runner crashed, was ended, or found an error outside
 * of any test.
 */
export function withCrash(tally: Tally | null, exitCode: number | null): Tally {
  if (exitCode === 0 && tally) return tally
  if (tally && tally.failed > 0) return tally
  const found = exitCode === 0 ? 'no report' : endOf(exitCode)
  return add(tally ?? NOTHING, { ...NOTHING, failed: 1, failures: [found] })
}

function endOf(exitCode: number | null): string {
  return exitCode === null ? 'ended by a signal' : `exit status ${exitCode}`
}

/** Parses the report of Vitest's `json` reporter. Returns null if there is no valid report. */
export function readVitest(report: string): readonly VitestFile[] | null {
  const parsed = parse(report) as { testResults: readonly VitestFile[] } | null
  return parsed && parsed.testResults
}

/** Counts the results of Vitest. `again` contains the results of the second run, for the files that failed. */
export function tallyOfVitest(
  files: readonly VitestFile[],
  again: readonly VitestFile[] = [],
): Tally {
  return tallyOfTries(files.flatMap(vitestResults), [
    ...again.flatMap(vitestResults),
    ...again.filter((file) => !isUnloaded(file)).map(({ name }) => passed(name)),
  ])
}

export function wrongFiles(files: readonly VitestFile[]): readonly string[] {
  return files.filter(({ status }) => status === 'failed').map(({ name }) => name)
}

/** One result per test. A file that could not be loaded or prepared counts as one failure. */
function vitestResults(file: VitestFile): readonly Result[] {
  const { name, message = '', assertionResults } = file
  const tests = assertionResults
    .filter(({ status }) => status === 'passed' || status === 'failed')
    .map(({ status, fullName, failureMessages: [why = ''] }) => {
      const key = `${name} ${fullName}`
      return { key, ok: status === 'passed', line: oneLine(`${key}: ${why}`) }
    })
  if (!isUnloaded(file)) return tests
  return [...tests, { key: name, ok: false, line: oneLine(`${name}: ${message}`) }]
}

function isUnloaded({ status, assertionResults }: VitestFile): boolean {
  return status === 'failed' && assertionResults.every((each) => each.status !== 'failed')
}

const passed = (key: string): Result => ({ key, ok: true, line: '' })

export interface VitestFile {
  readonly name: string
  readonly status: string
  readonly message?: string
  readonly assertionResults: readonly {
    readonly status: string
    readonly fullName: string
    readonly failureMessages: readonly string[]
  }[]
}

/** Reads Playwright's `json` reporter. A test that passes on the second try counts as passed and flaky. */
export function tallyOfPlaywright(report: string): Tally | null {
  const parsed = parse(report) as {
    stats: { expected: number; flaky: number; unexpected: number }
    suites?: PlaywrightSuite[]
    errors: { message?: string }[]
  } | null
  if (!parsed) return null
  const { expected, flaky, unexpected } = parsed.stats
  return {
    passed: expected + flaky,
    failed: unexpected + parsed.errors.length,
    failures: [
      ...(parsed.suites ?? []).flatMap((suite) => specsOf(suite, 'unexpected')),
      ...parsed.errors.map(({ message = '' }) => oneLine(message)),
    ],
    flaky: (parsed.suites ?? []).flatMap((suite) => specsOf(suite, 'flaky')),
  }
}

interface PlaywrightSuite {
  readonly suites?: readonly PlaywrightSuite[]
  readonly specs: readonly {
    readonly title: string
    readonly file: string
    readonly line: number
    readonly tests: readonly { readonly status: string }[]
  }[]
}

function specsOf(
  { suites = [], specs }: PlaywrightSuite,
  wanted: 'unexpected' | 'flaky',
): readonly string[] {
  const own = specs
    .filter(({ tests }) => tests.some(({ status }) => status === wanted))
    .map(({ file, line, title }) => `${file}:${line} ${title}`)
  return [...own, ...suites.flatMap((suite) => specsOf(suite, wanted))]
}

export interface GateLine {
  readonly lab: string
  readonly run: string
  readonly expected: string
  readonly got: string
  readonly code: string
  readonly ms: number
}

/** Parses the output of `halab verify --json`. Returns null if there is no valid output. */
export function readGate(report: string): readonly GateLine[] | null {
  const parsed = parse(report)
  return Array.isArray(parsed) ? (parsed as readonly GateLine[]) : null
}

/** Counts the results of `halab verify`. `again` contains the results of the second try, for the labs that failed. */
export function tallyOfGate(lines: readonly GateLine[], again: readonly GateLine[] = []): Tally {
  return tallyOfTries(lines.map(gateResult), again.map(gateResult))
}

export function wrongLabs(lines: readonly GateLine[]): readonly string[] {
  return [...new Set(lines.filter((line) => !gateResult(line).ok).map(({ lab }) => lab))]
}

function gateResult({ lab, run, expected, got, code }: GateLine): Result {
  const line = `${lab} ${run}: expected ${expected}, got ${got} (${code})`
  return { key: `${lab} ${run}`, ok: expected === got, line }
}

/** Parses the output of `halab lessons --json`. Returns null if there is no valid output. */
export function readLessons(report: string): readonly LessonLine[] | null {
  const parsed = parse(report)
  return Array.isArray(parsed) ? (parsed as readonly LessonLine[]) : null
}

/**
 * Counts one result per code block. A lesson whose lab did not start counts as one failure. `again` contains the
 * results of the second try, for the lessons that failed.
 */
export function tallyOfLessons(
  lessons: readonly LessonLine[],
  again: readonly LessonLine[] = [],
): Tally {
  // A lesson whose lab did not start has no results of blocks to compare, so its second try counts as a whole.
  return tallyOfTries(lessons.flatMap(lessonResults), [
    ...again.flatMap(lessonResults),
    ...again.flatMap((each) => (isWrong(each) ? [] : passed(each.lesson))),
  ])
}

export function wrongLessons(lessons: readonly LessonLine[]): readonly string[] {
  return lessons.filter(isWrong).map(({ lesson }) => lesson)
}

const isWrong = (lesson: LessonLine): boolean => lessonResults(lesson).some(({ ok }) => !ok)

function lessonResults({ lesson, problem, blocks }: LessonLine): readonly Result[] {
  if (problem !== '') return [{ key: lesson, ok: false, line: oneLine(`${lesson}: ${problem}`) }]
  return blocks.map(({ ok, place, problem: why, output }) => {
    return { key: place, ok, line: oneLine(`${place}: ${why} ${output}`) }
  })
}

/** Result of one test, run or block. The key is the same in both tries. */
interface Result {
  readonly key: string
  readonly ok: boolean
  readonly line: string
}

/** Counts the results. If a test was tried twice, its second result counts. */
function tallyOfTries(first: readonly Result[], again: readonly Result[]): Tally {
  const wrong = first.filter(({ ok }) => !ok)
  const mended = (result: Result) => again.find(({ key }) => key === result.key)?.ok === true
  const failures = wrong.filter((result) => !mended(result)).map(({ line }) => line)
  return {
    passed: first.length - failures.length,
    failed: failures.length,
    failures,
    flaky: wrong.filter(mended).map(({ line }) => line),
  }
}

export interface LessonLine {
  readonly lesson: string
  readonly problem: string
  readonly blocks: readonly {
    readonly ok: boolean
    readonly place: string
    readonly problem: string
    readonly output: string
  }[]
}

const LINE_CHARS = 300

function oneLine(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim()
  return line.length > LINE_CHARS ? `${line.slice(0, LINE_CHARS - 1)}…` : line
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}
