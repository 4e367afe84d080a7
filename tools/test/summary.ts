/** The last lines of a test run, and its JSON. Pure. */
import { relative } from 'node:path'
import { duration } from '../../src/lib/duration.ts'
import { checkoutDir } from '../../src/lib/paths.ts'
import { commandLine, titleOf } from './job.ts'
import type { Done } from './run-jobs.ts'
import { type Tally, sum } from './tally.ts'

/** Skipped tests are those that this machine cannot run. */
const counts = ({ passed, failures, skipped }: Tally): string =>
  `${passed} passed, ${failures.length} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`

export const resultLine = (name: string, { tally, ms }: Pick<Done, 'tally' | 'ms'>): string =>
  tally.notRun
    ? `– ${name.padEnd(15)} not run: ${tally.notRun}`
    : `${tally.failures.length > 0 ? '✗' : '✓'} ${name.padEnd(15)} ${counts(tally)} · ${duration(ms, 0)}`

function stagesOf(all: readonly Done[]): { name: string; tally: Tally; ms: number }[] {
  return [...Map.groupBy(all, ({ job }) => job.stage)].map(([name, done]) => ({
    name,
    tally: sum(done.map(({ tally }) => tally)),
    ms: Math.round(done.reduce((total, { ms }) => total + ms, 0)),
  }))
}

/** `variables` are those that a failed test needs to run as it did. */
export function summaryLines(
  all: readonly Done[],
  notes: readonly string[],
  variables = '',
): string[] {
  const failures = all.flatMap(({ job, tally, results }) => [
    ...tally.failures.flatMap(({ what, repeat }) => [
      `\n✗ ${titleOf(job)}: ${what}`,
      `  Repeat it: ${variables}${commandLine(repeat)}`,
    ]),
    ...(tally.failures.length > 0
      ? [`  Output and evidence: ${relative(checkoutDir, results)}/`]
      : []),
  ])
  return [
    '',
    ...stagesOf(all).map((stage) => resultLine(stage.name, stage)),
    ...all.filter(({ tally }) => tally.notRun).map((each) => resultLine(titleOf(each.job), each)),
    ...notes,
    ...failures,
    '',
    // CI reads this line, so it has nothing else.
    counts({ ...sum(all.map(({ tally }) => tally)), skipped: 0 }),
  ]
}

export function summaryJson(all: readonly Done[]): object {
  const numbers = ({ passed, skipped, failures }: Tally) => ({
    passed,
    failed: failures.length,
    skipped,
  })
  const stages = stagesOf(all).map(({ name, tally, ms }) => ({
    name,
    ...numbers(tally),
    failures: tally.failures.map(({ what }) => what),
    // No test is tried a second time. The field stays for programs that read it.
    flaky: [],
    ms,
  }))
  const notRun = all.flatMap(({ job, tally }) =>
    tally.notRun ? [{ job: titleOf(job), reason: tally.notRun }] : [],
  )
  return { ...numbers(sum(all.map(({ tally }) => tally))), stages, notRun }
}
