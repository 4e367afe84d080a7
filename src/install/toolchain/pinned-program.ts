/** Downloads a program that halab never builds. */
import { existsSync } from 'node:fs'
import { chmod, mkdir, rename, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { cacheDir } from '../../lib/paths.ts'
import { downloadVerified } from './download.ts'
import { publishedAsset } from './publisher.ts'
import { thisArch, type Upstream } from './versions.ts'

/**
 * Returns the path in the cache of the Linux program with the project's name, and downloads it if it is not there.
 * Returns null if it would have to be downloaded, but has no pin. Throws the errors of `downloadVerified`.
 */
export async function resolvePinnedProgram(
  project: Upstream,
  { signal, cache = cacheDir() }: { readonly signal?: AbortSignal; readonly cache?: string } = {},
): Promise<string | null> {
  const asset = publishedAsset(project, project.name, thisArch())
  if (!asset) return null
  const target = join(cache, 'sources', asset.fileName)
  if (existsSync(target)) return target
  if (asset.pin === null) return null
  await mkdir(dirname(target), { recursive: true, mode: 0o700 })
  // Another lab may download the same program at the same time.
  const part = `${target}.part-${process.pid}`
  try {
    await downloadVerified(asset.url, part, asset.pin, { signal })
    await chmod(part, 0o755)
    await rename(part, target)
    return target
  } finally {
    await rm(part, { force: true })
  }
}
