/** Copies files that belong to the programs, such as Knative's manifests, from their Go modules into the cache. */
import { access, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { ToolchainPlaces } from './bin-dir.ts'
import { HalabError } from '../errors.ts'
import { findGo, goModule } from './go-build.ts'
import { runStep } from './progress.ts'
import type { Upstream } from './versions.ts'
import type { Acquisition } from './acquisition.ts'

/** Whether the files that belong to the programs are in the cache. Returns true if the programs have no such files. */
export async function hasFiles(
  upstreams: readonly Upstream[],
  { files }: ToolchainPlaces,
): Promise<boolean> {
  if (upstreams.every((each) => !each.files)) return true
  return access(files).then(
    () => true,
    () => false,
  )
}

/** Copies the files into the cache: all of them, or none. Call this with the toolchain's lock held. */
export async function fetchFiles(acquisition: Acquisition): Promise<void> {
  const { upstreams, places, onProgress, modules, signal } = acquisition
  const go = await findGo()
  if (typeof go === 'string')
    throw new HalabError('toolchain-unavailable', `The manifests cannot be fetched: ${go}`, {
      hint: 'Install Go (https://go.dev/dl), then try again.',
    })
  const part = join(places.building, 'files')
  await rm(part, { recursive: true, force: true })
  for (const upstream of upstreams) {
    for (const { module, folder } of upstream.files ?? []) {
      await runStep(`fetching ${module}`, onProgress, async () => {
        const source = await goModule(go, { upstream, module, modules, signal })
        await copyYaml(join(source, folder), join(part, module, folder))
      })
    }
  }
  await mkdir(dirname(places.files), { recursive: true, mode: 0o755 })
  await rename(part, places.files)
}

/**
 * Copies all YAML files below a folder. The copies are writable, so that they can be deleted later. Go keeps its
 * modules read-only, including their folders.
 */
async function copyYaml(from: string, to: string): Promise<void> {
  for (const entry of await readdir(from, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile() || !/\.(yaml|proto)$/.test(entry.name)) continue
    const source = join(entry.parentPath, entry.name)
    const target = join(to, source.slice(from.length))
    await mkdir(dirname(target), { recursive: true, mode: 0o755 })
    await writeFile(target, await readFile(source), { mode: 0o644 })
  }
}
