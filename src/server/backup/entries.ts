/** Reads the state folder for a backup, while a server and its labs may be writing to it. */
import { constants, existsSync } from 'node:fs'
import { lstat, mkdtemp, open, readdir, realpath, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { errorBody, HalabError } from '../../lib/errors.ts'
import { cacheDir, runtimeDir } from '../../lib/paths.ts'
import type { Entry } from './format.ts'
import { BACKUP_LIMITS } from './limits.ts'
import { DATABASE, isLeftOut, isPlainPath } from './names.ts'
import { cannotWrite } from './trouble.ts'

/** Lists the scores that are in the database. A server adds every other score of a run's archive when it starts. */
const SAVED_SCORES = 'saved-scores.json'
/** SQLite's result codes for a full disk, and for a write that has failed. */
const UNWRITTEN: ReadonlySet<unknown> = new Set([13, 778])

/**
 * The order makes the parts fit together: `SAVED_SCORES` is not newer than the database, and a file that the database
 * names is not older. `onSkipped` receives links and other paths that a backup cannot hold. Throws `cannot-read`.
 */
export async function* entriesOf(
  state: string,
  onSkipped: (path: string) => void,
): AsyncIterable<Entry> {
  const elsewhere = [cacheDir(), runtimeDir()].map((folder) => resolve(folder))

  async function* below(source: string, path: string): AsyncIterable<Entry> {
    if (isLeftOut(path) || elsewhere.includes(resolve(state, path))) return
    try {
      // The user may have moved a folder to another disk. A link further down may come from a lab, and is not followed.
      const real = path.includes('/') ? source : await realpath(source)
      const found = await lstat(real)
      if (!isPlainPath(path) || !(found.isFile() || found.isDirectory())) return onSkipped(path)
      if (found.isFile()) return yield* fileAt(real, path)
      const names = await readdir(real)
      yield { path, mtimeMs: timeOf(found), bytes: null, content: [] }
      for (const name of names) yield* below(join(real, name), `${path}/${name}`)
    } catch (error) {
      // An archive may expire or be renamed meanwhile.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw cannotRead(source, error)
    }
  }

  yield* below(join(state, SAVED_SCORES), SAVED_SCORES)
  if (existsSync(join(state, DATABASE))) yield* snapshotOf(join(state, DATABASE))
  const later = (await readdir(state)).filter((name) => name !== SAVED_SCORES && name !== DATABASE)
  for (const name of later.sort()) yield* below(join(state, name), name)
}

/** Of a log that is growing, this is the part that exists now. */
async function* fileAt(source: string, path: string): AsyncIterable<Entry, void> {
  await using file = await open(
    source,
    constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK,
  )
  const found = await file.stat()
  async function* content(): AsyncIterable<Buffer> {
    if (found.size === 0) return
    const stream = file.createReadStream({ start: 0, end: found.size - 1, autoClose: false })
    try {
      yield* stream as AsyncIterable<Buffer>
      if (stream.bytesRead < found.size) throw new Error('the file has become shorter')
    } catch (error) {
      throw cannotRead(source, error)
    }
  }
  yield { path, mtimeMs: timeOf(found), bytes: found.size, content: content() }
}

/** One transaction copies the database, and does not stop the server from writing. The state's own disk may be full. */
async function* snapshotOf(source: string): AsyncIterable<Entry> {
  const noRoom = (error: unknown) =>
    cannotWrite(error, `a copy of the database in ${tmpdir()}`, 'No backup was written.')
  const folder = await mkdtemp(join(tmpdir(), 'halab-backup-')).catch((error: unknown) => {
    throw noRoom(error)
  })
  try {
    const copy = join(folder, DATABASE)
    try {
      const timeout = BACKUP_LIMITS.databaseBusyMs
      using database = new DatabaseSync(source, { readOnly: true, timeout })
      database.prepare('VACUUM INTO ?').run(copy)
    } catch (error) {
      const { errcode } = error as { readonly errcode?: number }
      throw UNWRITTEN.has(errcode) ? noRoom(error) : cannotRead(source, error)
    }
    yield* fileAt(copy, DATABASE)
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

const timeOf = ({ mtimeMs }: { readonly mtimeMs: number }) => Math.max(0, Math.round(mtimeMs))

const cannotRead = (path: string, cause: unknown): HalabError =>
  cause instanceof HalabError
    ? cause
    : new HalabError('cannot-read', `${path} cannot be read: ${errorBody(cause).message}`, {
        hint: 'No backup was written. Run the command as the user of the server. If the file is damaged, move it away.',
        cause,
      })
