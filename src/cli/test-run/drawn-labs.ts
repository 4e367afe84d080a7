/** Chooses the labs whose lessons and gates `halab test` runs. All of them would take too long for every commit. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import { loadLabs } from '../../grading/labs/load.ts'
import { checkoutDir } from '../../paths.ts'
import { type Addon, isCostly, programsOf } from '../../wire/addons.ts'

/** One lab in this many is drawn. */
const ONE_IN = 3
/** The module whose labs take long. */
const LONG_MODULE = 'production'
/** The folders on which the result of a gate depends. */
const SOURCES = ['src', 'labs', 'graders', 'toolchain']

interface Drawable {
  readonly id: string
  readonly module: string
  readonly addons?: readonly Addon[]
}

export const isLong = ({ module }: Drawable): boolean => module === LONG_MODULE

const hash = (text: string): string => createHash('sha256').update(text).digest('hex')

/**
 * Draws a third of the labs. The labs of the module `production` take much longer than the others, so they do not count
 * for that third, and exactly one of them takes one of its places. It comes first, so that the others run beside it. The
 * same key gives the same labs.
 */
export function drawLabs(labs: readonly Drawable[], key: string): readonly string[] {
  const { long = [], short = [] } = Object.groupBy(labs, (lab) => (isLong(lab) ? 'long' : 'short'))
  const first = draw(long, 1, key)
  const others = draw(short, Math.max(0, Math.ceil(short.length / ONE_IN) - first.length), key)
  return [...first, ...others].map(({ id }) => id)
}

/**
 * Leaves out all labs with kubeadm except one, because each of them takes minutes. A lab whose programs take long to
 * build is never the one.
 */
export function withOneKubeadmLab(labs: readonly Drawable[], key: string): readonly Drawable[] {
  const withKubeadm = labs.filter(({ addons }) => programsOf(addons).includes('kubeadm'))
  const affordable = withKubeadm.filter(({ addons }) => !programsOf(addons).some(isCostly))
  const [drawn] = draw(affordable, 1, key)
  return labs.filter((lab) => lab === drawn || !withKubeadm.includes(lab))
}

/** Returns `count` of the labs, in their order. */
function draw(labs: readonly Drawable[], count: number, key: string): readonly Drawable[] {
  const lot = ({ id }: Drawable): string => hash(`${key} ${id}`)
  const drawn = new Set(labs.toSorted((a, b) => (lot(a) < lot(b) ? -1 : 1)).slice(0, count))
  return labs.filter((lab) => drawn.has(lab))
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

/** The labs that the tests use for this key. Labs that cannot be loaded are left out; a unit test fails for them. */
export async function testedLabs(key: string): Promise<readonly Drawable[]> {
  const { labs } = await loadLabs(checkoutDir)
  return withOneKubeadmLab(
    labs.map(({ spec }) => spec),
    key,
  )
}
