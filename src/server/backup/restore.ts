/** Restores a backup into an empty state folder: all of it, or nothing. */
import { existsSync } from 'node:fs'
import { mkdir, readdir, rename, rm, statfs, utimes, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import type { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGunzip } from 'node:zlib'
import { errorBody, HalabError } from '../../lib/errors.ts'
import { isRunning, connectServer } from '../../wire/server-client.ts'
import { MIGRATIONS } from '../store/migrations.ts'
import { finishRestore } from './finish.ts'
import { damaged, newer, unpack, type BackupSummary, type Entry } from './format.ts'
import { DATABASE, isLeftOut, RESTORED, RESTORING } from './names.ts'
import { cannotWrite } from './trouble.ts'

/** Errors of the file system that only the paths in a backup can cause. */
const BAD_PATH: ReadonlySet<unknown> = new Set(['EEXIST', 'ENOENT', 'ENOTDIR', 'ENAMETOOLONG'])

/** Throws `server-running`, `state-exists`, `bad-backup`, `newer-backup`, `disk-full`, `cannot-write`. */
export async function restore(
  state: string,
  source: Readable,
  signal: AbortSignal,
): Promise<BackupSummary> {
  const staging = join(state, `${RESTORING}${process.pid}`)
  try {
    await mkdir(state, { recursive: true, mode: 0o700 })
    finishRestore(state)
    await demandEmpty(state)
    await removeLeftovers(state)
    await mkdir(staging, { mode: 0o700 })
    const summary = await unpackInto(staging, source, signal)
    checkDatabase(join(staging, DATABASE))
    // A server may have been started meanwhile.
    await demandEmpty(state)
    await rename(staging, join(state, RESTORED))
    finishRestore(state)
    return summary
  } catch (error) {
    await rm(staging, { recursive: true, force: true }).catch(() => undefined)
    signal.throwIfAborted()
    throw cannotWrite(error, `the backup’s files in ${state}`, 'Nothing was restored.')
  }
}

async function demandEmpty(state: string): Promise<void> {
  if (await connectServer(state).then(Boolean, () => false))
    throw new HalabError('server-running', `A server is using ${state}`, {
      hint: 'Stop the server and move that folder away, or set HALAB_STATE to an empty folder.',
    })
  // SQLite would apply the journal of an earlier database to the restored one.
  const found = (await readdir(state)).find((name) => !isLeftOut(name) || name.startsWith(DATABASE))
  if (found !== undefined)
    throw new HalabError('state-exists', `${state} is not empty: it has ${found}`, {
      hint: 'halab overwrites nothing. Move that folder away, or set HALAB_STATE to an empty folder.',
    })
}

/** Removes what a killed restore has unpacked. */
async function removeLeftovers(state: string): Promise<void> {
  for (const name of await readdir(state)) {
    const pid = Number(name.slice(RESTORING.length))
    if (name.startsWith(RESTORING) && (pid === process.pid || !isRunning(pid)))
      await rm(join(state, name), { recursive: true, force: true })
  }
}

async function unpackInto(folder: string, source: Readable, signal: AbortSignal) {
  const folders: Entry[] = []
  const take = async (entry: Entry) => {
    const path = join(folder, entry.path)
    if (entry.bytes === null) {
      folders.push(entry)
      await mkdir(path, { mode: 0o700 })
      return
    }
    // A small backup can unpack to any size. This refuses it before the disk is full.
    const { bavail, bsize } = await statfs(folder)
    if (entry.bytes > bavail * bsize) throw Object.assign(new Error('no room'), { code: 'ENOSPC' })
    await writeFile(path, entry.content, { flag: 'wx', mode: 0o600, flush: true })
    await setTime(entry)
  }
  // These times say when a run has ended, and when its archive expires.
  const setTime = ({ path, mtimeMs }: Entry) =>
    utimes(join(folder, path), new Date(mtimeMs), new Date(mtimeMs))
  const gunzip = createGunzip()
  // An error of this pipeline also ends the reading of `gunzip`.
  pipeline(source, gunzip, { signal }).catch(() => undefined)
  try {
    const summary = await unpack(gunzip, take)
    for (const entry of folders) await setTime(entry)
    return summary
  } catch (error) {
    const { code = '', syscall } = error as NodeJS.ErrnoException
    if (code === 'Z_BUF_ERROR') throw damaged('its end is missing', error)
    if (code.startsWith('Z_')) throw damaged('it is damaged, or is not a backup of halab', error)
    if (syscall === 'read') throw damaged(errorBody(error).message, error)
    throw BAD_PATH.has(code) ? damaged('its files do not fit into their folders', error) : error
  } finally {
    gunzip.destroy()
  }
}

function checkDatabase(file: string): void {
  if (!existsSync(file)) return
  try {
    using database = new DatabaseSync(file)
    const pragma = (name: string) => database.prepare(`PRAGMA ${name}`).get()?.[name]
    if (Number(pragma('user_version')) > MIGRATIONS.length) throw newer()
    if (pragma('quick_check') !== 'ok') throw damaged('its database is damaged')
  } catch (error) {
    throw error instanceof HalabError ? error : damaged('its database is damaged', error)
  }
}
