/**
 * Measures how much faster `halab grade` is if it boots the next lab ahead. It grades the same correct submissions of
 * `tour` without and with booting ahead, and fails if one of them does not pass.
 *
 *   npm run bench -- grade [--submissions 20] [--jobs N]      without --jobs: as many as halab chooses
 */
import { copyFile, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { duration } from '../src/lib/duration.ts'
import { checkoutDir } from '../src/lib/paths.ts'
import { interruption } from './interruption.ts'
import { ownLabs } from './own-labs.ts'
import { printTable } from './print-table.ts'

const LAB = 'tour'
/** How many times as fast booting ahead should be. */
const GOAL = 1.5

const options = { submissions: { type: 'string' }, jobs: { type: 'string' } } as const
// The options of other benchmarks arrive here, too.
const { values } = parseArgs({ options, strict: false })
const count = Number(values.submissions) || 20
const jobs = values.jobs === undefined ? [] : ['--jobs', String(values.jobs)]
const signal = interruption()
try {
  await using own = await ownLabs()
  const folder = join(own.folder, 'submissions')
  await mkdir(folder)
  for (let n = 1; n <= count; n += 1)
    await copyFile(join(checkoutDir, 'labs', LAB, 'solution.sh'), join(folder, `learner-${n}.sh`))

  /** Rejects unless all submissions pass, because the command then exits with 1 or 3. */
  const timeGrading = async (...flags: readonly string[]): Promise<number> => {
    console.error(['grading', count, 'submissions', ...jobs, ...flags].join(' '))
    const began = performance.now()
    const always = ['--each', '--fresh', '--shared-user']
    await own.halabUntil(signal, 'grade', LAB, folder, ...always, ...jobs, ...flags)
    return performance.now() - began
  }

  // The first lab makes the files that all labs share.
  await own.halabUntil(signal, 'up', LAB, '--name', 'warm-up', '--wait', 'usable')
  await own.halab('down', 'warm-up')
  const withoutMs = await timeGrading('--no-boot-ahead')
  const aheadMs = await timeGrading()
  const ratio = withoutMs / aheadMs
  printTable(
    ['submissions', '`--jobs`', '`--no-boot-ahead`', 'booting ahead', 'as fast', 'goal', 'met'],
    [
      ...[String(count), jobs[1] ?? 'default', duration(withoutMs), duration(aheadMs)],
      ...[`${ratio.toFixed(2)} ×`, `≥ ${GOAL} ×`, ratio >= GOAL ? 'yes' : 'no'],
    ],
  )
} catch (error) {
  if (!signal.aborted) throw error
}
