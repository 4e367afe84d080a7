/** Chooses the labs whose gate `halab test` runs. The gate of all labs takes too long to run it for every commit. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import { loadLabs } from '../../grading/labs/load.ts'
import { checkoutDir } from '../../paths.ts'

/** One lab in this many is drawn. */
const ONE_IN = 3
/** The folders on which the result of a gate depends. */
const SOURCES = ['src', 'labs', 'graders', 'toolchain']

const hash = (text: string): string => createHash('sha256').update(text).digest('hex')

/** Draws a third of the labs. The same key gives the same labs, in their original order. */
export function drawLabs(ids: readonly string[], key: string): readonly string[] {
  const lot = (id: string): string => hash(`${key} ${id}`)
  const shuffled = ids.toSorted((a, b) => (lot(a) < lot(b) ? -1 : 1))
  const drawn = new Set(shuffled.slice(0, Math.ceil(ids.length / ONE_IN)))
  return ids.filter((id) => drawn.has(id))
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

/** The ids of all labs that can be loaded. A unit test fails if one of them cannot. */
export async function labIds(): Promise<readonly string[]> {
  const { labs } = await loadLabs(checkoutDir)
  return labs.map(({ spec }) => spec.id)
}
