/**
 * Installs what a command needs before it can begin. Takes a few milliseconds if nothing is missing. (The npm
 * packages are already there: `./halab` installs them before this file can run.)
 */
import {
  ensureSystemPackages,
  progressPrinter,
  resolveSets,
  resolveToolchain,
  SET_NAMES,
  type OnProgress,
  type PackageUse,
} from '../toolchain/index.ts'
import { demandOwnModules } from '../engines/namespaces/own-modules.ts'
import { checkoutDir } from '../paths.ts'
import { isCostly, setsToInstall, type ProgramSet } from '../wire/addons.ts'
import type { EngineName } from '../wire/lab.ts'
import { ensureSite } from './site-build.ts'

/** What the command is going to do: `lab` starts labs, and `test` runs all tests. */
export type Purpose = 'lab' | 'test'

const uses: Readonly<Record<Purpose, readonly PackageUse[]>> = {
  lab: ['lab', 'learner'],
  test: ['lab', 'learner', 'test'],
}

export interface PrepareOptions {
  readonly onProgress?: OnProgress
  readonly signal?: AbortSignal
  /** Program sets that the labs to be started need; tests need all sets but the costly ones. */
  readonly programs?: readonly ProgramSet[]
  /** Engine of the labs to be started. Default: `namespaces`, whose nodes run this machine's own programs. */
  readonly engine?: EngineName
}

/**
 * Installs system packages and programs and, except for `lab`, builds the site. It may be interrupted, or run twice
 * at the same time. Throws `missing-packages`, `toolchain-unavailable`, `checksum-mismatch`, `build-failed`,
 * `site-failed`, `disk-full`, `modules-elsewhere`.
 */
export async function prepare(purpose: Purpose, options: PrepareOptions = {}): Promise<void> {
  const { onProgress = progressPrinter(), signal, engine = 'namespaces' } = options
  const sets =
    purpose === 'test'
      ? SET_NAMES.filter((set) => !isCostly(set))
      : setsToInstall(options.programs ?? [], engine)
  // The image of the Pods has everything that labs need.
  if (engine === 'pods' && purpose === 'lab') return
  // Nodes see only the checkout, so the npm packages must be inside it. Check this before the programs are installed,
  // because that may take minutes.
  if (engine === 'namespaces') demandOwnModules(checkoutDir)
  // Only Linux needs system packages. On other systems, labs run in containers, whose image has everything that nodes
  // need.
  if (engine === 'namespaces' && process.platform === 'linux')
    await ensureSystemPackages(uses[purpose], { onProgress, signal })
  await resolveToolchain({ onProgress, signal })
  await resolveSets(sets, { onProgress, signal })
  if (purpose !== 'lab') await ensureSite({ onProgress, signal })
}
