/** Chooses the labs whose gate `halab test` runs. The gate of all labs takes too long to run it for every commit. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import { loadLabs } from '../../grading/labs/load.ts'
import { checkoutDir } from '../../paths.ts'
import type { LabSummary } from '../../wire/lab.ts'

/** One lab in this many is drawn. */
const ONE_IN = 3
/** The module whose labs take long. */
const LONG_MODULE = 'production'
/** The folders on which the result of a gate depends. */
const SOURCES = ['src', 'labs', 'graders', 'toolchain']

type Drawable = Pick<LabSummary, 'id' | 'module'>

const hash = (text: string): string => createHash('sha256').update(text).digest('hex')

/**
 * Draws a third of the labs. The labs of the module `production` take much longer than the others, so they do not count
 * for that third, and exactly one of them takes one of its places. It comes first, so that the others run beside it. The
 * same key gives the same labs.
 */
export function drawLabs(labs: readonly Drawable[], key: string): readonly string[] {
  const lot = ({ id }: Drawable): string => hash(`${key} ${id}`)
  const draw = (some: readonly Drawable[], count: number): string[] => {
    const drawn = new Set(some.toSorted((a, b) => (lot(a) < lot(b) ? -1 : 1)).slice(0, count))
    return some.filter((lab) => drawn.has(lab)).map(({ id }) => id)
  }
  const { long = [], short = [] } = Object.groupBy(labs, ({ module }) =>
    module === LONG_MODULE ? 'long' : 'short',
  )
  const first = draw(long, 1)
  return [...first, ...draw(short, Math.max(0, Math.ceil(short.length / ONE_IN) - first.length))]
}

/**
 * A key that changes with each commit that changes the sources. A commit that changes only the documentation gets the
 * same labs as the commit before it.
 */
export async function keyOfCommit(): Promise<string> {
  const trees = SOURCES.map((folder) => `HEAD:${folder}`)
  return promisify(execFile)('git', ['rev-parse', ...trees], { cwd: checkoutDir }).then(
    ({ stdout }) => hash(stdout).slice(0, 12),
    () => 'no-commit',
  )
}

/** All labs that can be loaded. A unit test fails if one of them cannot. */
export async function allLabs(): Promise<readonly Drawable[]> {
  const { labs } = await loadLabs(checkoutDir)
  return labs.map(({ spec }) => spec)
}
