import { mkdir, mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { removeFolder } from '../../disk/index.ts'
import { HalabError } from '../../errors.ts'
import { didYouMean } from '../../nearest.ts'
import { duration } from '../../duration.ts'
import { EXIT } from '../exit.ts'
import { type Io, note, print, printJson } from '../io.ts'
import { prepare } from '../prepare.ts'
import { stages } from '../test-run/stages.ts'
import { add, NOTHING, type Tally } from '../test-run/tally.ts'

/** Time limit for all stages on two cores. A runner that hangs has to fail, not run all night. */
const BUDGET_MINUTES = 90
/** The last stages start few labs in the final minutes, so that there is time for second tries and for the report. */
const LAST_LABS_MINUTES = 17

interface TestOptions {
  /** Names of the stages to run. If the list is empty, all stages are run. */
  readonly only: readonly string[]
  readonly minutes?: number
}

/**
 * Runs every test, one stage after another. The last line is `N passed, N failed`. The tests have their own state and
 * sockets, so they neither see nor end the user's labs, but they share programs and golden snapshots with them.
 */
export async function test(
  { only, minutes = BUDGET_MINUTES }: TestOptions,
  io: Io,
  stop: AbortSignal,
): Promise<number> {
  demandStages(only)
  // With --json, progress goes to standard error, because standard output holds only one document, printed at the end.
  const say = (text: string) => (io.json ? note : print)(io, text)
  // The time limit includes the preparation, which may take many minutes on a new machine.
  const enoughAt = performance.now() + (minutes - LAST_LABS_MINUTES) * 60_000
  const signal = AbortSignal.any([stop, AbortSignal.timeout(minutes * 60_000)])
  await prepare('test', { signal: stop })
  // This path has to be short, because the sockets of labs are below it and the length of their paths is limited.
  const folder = await mkdtemp(join(tmpdir(), 'halab-t-'))
  const rows: { name: string; tally: Tally; ms: number }[] = []
  try {
    const env = await environment(folder)
    for (const { name, run } of stages) {
      if (only.length > 0 && !only.includes(name)) continue
      stop.throwIfAborted()
      say(`\n── ${name}`)
      const began = performance.now()
      const tally = await run({ env, signal, enoughAt, reports: folder, aside: io.json })
      rows.push({ name, tally, ms: performance.now() - began })
    }
  } finally {
    // An error here must not hide why the tests ended.
    await removeFolder(folder).catch((error: unknown) =>
      note(io, `${folder} stays: ${String(error)}`),
    )
  }
  stop.throwIfAborted()
  say('')
  for (const { name, tally, ms } of rows)
    say(`${tally.failed > 0 ? '✗' : '✓'} ${name.padEnd(12)} ${counts(tally)} · ${duration(ms, 0)}`)
  for (const { name, tally } of rows) {
    for (const line of tally.flaky) say(`  ${name}, passed on the second try: ${line}`)
    for (const line of tally.failures) say(`  ${name}: ${line}`)
  }
  const sum = rows.map(({ tally }) => tally).reduce(add, NOTHING)
  say(`\n${counts(sum)}`)
  if (io.json) {
    const { passed, failed } = sum
    const stages = rows.map(({ name, tally, ms }) => ({ name, ...tally, ms: Math.round(ms) }))
    printJson(io, { passed, failed, stages })
  }
  return sum.failed > 0 ? EXIT.no : EXIT.done
}

/**
 * Throws `unknown-stage` if a name is not that of a stage. Without this check, a mistyped name would run no tests and
 * report success.
 */
function demandStages(only: readonly string[]): void {
  const names = stages.map(({ name }) => name)
  const unknown = only.find((each) => !names.includes(each))
  if (unknown === undefined) return
  throw new HalabError('unknown-stage', `the tests have no stage ${unknown}`, {
    hint: `The stages are ${names.join(', ')}.${didYouMean(unknown, names)}`,
  })
}

function counts({ passed, failed }: Tally): string {
  return `${passed} passed, ${failed} failed`
}

/**
 * The environment variables of the test runners. Scripts in `.bin` start `node`, which has to be the Node that runs
 * this process, not the machine's older one.
 */
async function environment(folder: string): Promise<NodeJS.ProcessEnv> {
  const state = join(folder, 'state')
  const runtime = join(folder, 'run')
  await Promise.all([state, runtime].map((each) => mkdir(each, { mode: 0o700 })))
  return {
    ...process.env,
    PATH: [dirname(process.execPath), process.env.PATH].join(delimiter),
    HALAB_STATE: state,
    HALAB_RUNTIME: runtime,
    // This folder is deleted at the end, with everything that an interrupted runner leaves behind. A lab ends when its
    // folder is deleted.
    TMPDIR: folder,
    ASTRO_TELEMETRY_DISABLED: '1',
  }
}
