/** Writes a backup. */
import { open, readdir, realpath, rename, rm, stat } from 'node:fs/promises'
import { basename, dirname, join, sep } from 'node:path'
import type { Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGzip } from 'node:zlib'
import { HalabError } from '../../lib/errors.ts'
import { entriesOf } from './entries.ts'
import { pack, type BackupSummary, type Entry } from './format.ts'
import { BACKUP_LIMITS } from './limits.ts'
import { isLeftOut } from './names.ts'
import { cannotWrite } from './trouble.ts'

interface Written extends BackupSummary {
  /** Links and other paths that a backup cannot hold. */
  readonly skipped: readonly string[]
}

const OUTCOME = 'No backup was written.'

/** Throws `no-state`, `cannot-read`, `cannot-write`, `disk-full`. */
export async function backUp(state: string, out: Writable, signal: AbortSignal): Promise<Written> {
  await demandState(state)
  const skipped: string[] = []
  const written = { createdAt: new Date().toISOString(), files: 0, bytes: 0, skipped }
  async function* counted(): AsyncIterable<Entry> {
    for await (const entry of entriesOf(state, (path) => skipped.push(path))) {
      written.files += entry.bytes === null ? 0 : 1
      written.bytes += entry.bytes ?? 0
      yield entry
    }
  }
  const gzip = createGzip({ level: BACKUP_LIMITS.gzipLevel })
  await pipeline(pack(written.createdAt, counted()), gzip, out, { signal }).catch(
    (error: unknown) => {
      signal.throwIfAborted()
      throw cannotWrite(error, 'the backup', OUTCOME)
    },
  )
  return written
}

/** An earlier file is replaced as a whole, or stays as it was. Also throws `bad-file`. */
export async function backUpToFile(
  state: string,
  file: string,
  signal: AbortSignal,
): Promise<Written> {
  await demandState(state)
  const path = await targetOf(file, state)
  const part = `${path}.${process.pid}.part`
  try {
    const handle = await open(part, 'wx', 0o600)
    const written = await backUp(state, handle.createWriteStream({ flush: true }), signal)
    await rename(part, path)
    return written
  } catch (error) {
    await rm(part, { force: true })
    throw cannotWrite(error, file, OUTCOME)
  }
}

async function targetOf(file: string, state: string): Promise<string> {
  const refusal = (why: string) =>
    new HalabError('bad-file', `${file} ${why}`, {
      hint: 'Name a file in an existing folder outside the state folder, or - for standard output.',
    })
  const path = await realpath(file)
    .catch(async () => join(await realpath(dirname(file)), basename(file)))
    .catch(() => Promise.reject(refusal('is in a folder that does not exist')))
  if (path.startsWith((await realpath(state)) + sep)) throw refusal('is in the state folder')
  const found = await stat(path).catch(() => undefined)
  if (found && !found.isFile()) throw refusal('is not an ordinary file')
  return path
}

/** A backup by the wrong user would be empty, and would replace a good one. */
async function demandState(state: string): Promise<void> {
  const names = await readdir(state).catch(() => [])
  if (!names.every(isLeftOut)) return
  throw new HalabError('no-state', `There is nothing to back up in ${state}`, {
    hint: 'Run the command as the user of the server, and with the same HALAB_STATE.',
  })
}
