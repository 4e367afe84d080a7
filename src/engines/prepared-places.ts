/** Places in the cache for files that are made once and read by every lab. */
import { createHash } from 'node:crypto'
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { goldenKey } from '../cluster/golden-key.ts'
import { cacheDir, checkoutDir, isPackage } from '../paths.ts'
import type { ProgramSet } from '../wire/addons.ts'

export const goldenDir = () => join(cacheDir(), 'golden')
export const goldenPath = (programs: readonly ProgramSet[]) =>
  join(goldenDir(), `${goldenKey(programs)}.db`)

export const compiledRoot = () => join(cacheDir(), 'compiled')
/**
 * Returns the folder of Node's compile cache, which is different for each state of the sources. Node checks every entry
 * against the source file, so a wrong folder would only make the start slower.
 */
export async function compiledDir(): Promise<string> {
  sources ??= sourceKey()
  return join(compiledRoot(), await sources)
}
let sources: Promise<string> | undefined

async function sourceKey(): Promise<string> {
  const found = await Promise.all(
    ['src', 'labs', 'graders'].map(async (folder) => {
      const files = await readdir(join(checkoutDir, folder), { recursive: true })
      return files.map((file) => join(folder, file))
    }),
  )
  const relevant = found
    .flat()
    .filter((file) => file.endsWith('.ts') && !/^src\/(site|server|cli)\//.test(file))
  const stamps = await Promise.all(
    [...relevant, isPackage ? 'package.json' : 'package-lock.json'].sort().map(async (file) => {
      const { mtimeMs, size } = await stat(join(checkoutDir, file))
      return `${file} ${size} ${mtimeMs}`
    }),
  )
  return createHash('sha256')
    .update([process.version, ...stamps].join('\n'))
    .digest('hex')
    .slice(0, 16)
}
