/** Runs a project of Vitest for a script that provides what its tests need, and prints the result. */
import { readFileSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runTool, type RunnerOptions } from '../../src/cli/test-run/child.ts'
import {
  NOTHING,
  readVitest,
  type Tally,
  tallyOfVitest,
  withCrash,
} from '../../src/cli/test-run/tally.ts'
import { checkoutDir } from '../../src/paths.ts'

/** `report` is a file for the results. If the signal aborts, this returns the tests that had finished until then. */
export async function runVitest(
  args: readonly string[],
  report: string,
  { env, signal }: RunnerOptions,
): Promise<Tally> {
  const vitest = join(checkoutDir, 'node_modules/.bin/vitest')
  const soFar = fileURLToPath(import.meta.resolve('./report-so-far.ts'))
  const reporters = ['verbose', 'json', soFar].map((each) => `--reporter=${each}`)
  await writeFile(report, '')
  let atEnd: string | undefined
  const look = () => void (atEnd = readFileSync(report, 'utf8'))
  // Read the report when the run is interrupted, before its processes are stopped. Everything that fails later fails
  // only because they were stopped.
  signal.addEventListener('abort', look)
  const argv = [vitest, 'run', ...reporters, `--outputFile.json=${report}`, ...args]
  const { exitCode } = await runTool(argv, { env: { ...env, HALAB_REPORT: report }, signal })
  signal.removeEventListener('abort', look)
  const files = readVitest(atEnd ?? (await readFile(report, 'utf8')))
  const tally = files && tallyOfVitest(files)
  return signal.aborted ? (tally ?? NOTHING) : withCrash(tally, exitCode)
}

/** Prints the line that CI reads, and sets the exit status. */
export function end(tally: Tally): void {
  for (const line of tally.failures) console.error(`  ${line}`)
  if (tally.failed > 0) process.exitCode = 1
  console.log(`\n${tally.passed} passed, ${tally.failed} failed`)
}

/** Returns the first and the last line of a compiler's output, which say more than the whole output. */
export function endsOf(text: string): string {
  const lines = text.split('\n').filter((line) => line.trim() !== '')
  return [...new Set([lines[0], lines.at(-1)])].join(' … ')
}
