import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { resolvePinnedProgram } from './pinned-program.ts'
import { sha256, startPublisher } from './testing/publisher.ts'
import { linkerdRelease, thisArch } from './versions.ts'

test('a program is downloaded only with a pin that it matches, and only once', async () => {
  await using publisher = await startPublisher()
  const cache = await mkdtemp(join(tmpdir(), 'halab-pinned-'))
  vi.stubEnv('HALAB_MIRROR_LINKERD', publisher.url)
  onTestFinished(async () => {
    vi.unstubAllEnvs()
    await rm(cache, { recursive: true })
  })
  const { version } = linkerdRelease
  const file = `linkerd2-cli-${version}-linux-${thisArch()}`
  const body = Buffer.from('a program')
  publisher.files.set(`/releases/download/${version}/${file}`, { body })
  const resolve = (pins: Record<string, string>) =>
    resolvePinnedProgram({ ...linkerdRelease, pins: { amd64: pins, arm64: pins } }, { cache })

  expect(await resolve({})).toBeNull()
  expect(publisher.requests).toEqual([])
  const other = sha256(Buffer.from('another'))
  await expect(resolve({ [file]: other })).rejects.toMatchObject({ code: 'checksum-mismatch' })
  expect(await readdir(join(cache, 'sources'))).toEqual([])

  const path = await resolve({ [file]: sha256(body) })
  expect(await readFile(path ?? '')).toEqual(body)
  publisher.files.clear()
  expect(await resolve({ [file]: sha256(body) })).toBe(path)
})
