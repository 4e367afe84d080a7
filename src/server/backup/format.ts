/**
 * The content of a backup, before gzip: a line of JSON that names the format, then a line for each folder and file, and
 * a last line. A file's bytes follow its line. There are no links, owners or modes, so a backup cannot set any.
 */
import { z } from 'zod'
import { HalabError } from '../../lib/errors.ts'
import { BACKUP_LIMITS } from './limits.ts'
import { isLeftOut, isPlainPath } from './names.ts'

const VERSION = 1
const HEAD = z.object({
  format: z.literal('halab-backup'),
  version: z.int().min(1),
  createdAt: z.iso.datetime(),
})
const ENTRY = z.object({
  path: z.string().refine((path) => isPlainPath(path) && !isLeftOut(path)),
  mtimeMs: z.int().min(0).max(8e15),
  /** Null for a folder, which comes before its files. */
  bytes: z.int().min(0).nullable(),
})
const END = z.object({ end: z.literal(true) })

export interface Entry extends z.infer<typeof ENTRY> {
  /** Must be read to its end before the next entry. */
  readonly content: AsyncIterable<Buffer> | readonly Buffer[]
}

export interface BackupSummary {
  readonly createdAt: string
  readonly files: number
  /** Of the files, when they are unpacked. */
  readonly bytes: number
}

export const damaged = (why: string, cause?: unknown): HalabError =>
  new HalabError('bad-backup', `The backup cannot be used: ${why}`, {
    hint: 'Nothing was restored. Copy the file again, or use another one that `halab backup` has written.',
    cause,
  })

const lineOf = (value: object): Buffer => Buffer.from(`${JSON.stringify(value)}\n`)

export async function* pack(
  createdAt: string,
  entries: AsyncIterable<Entry> | readonly Entry[],
): AsyncIterable<Buffer> {
  yield lineOf({ format: 'halab-backup', version: VERSION, createdAt })
  for await (const { content, ...entry } of entries) {
    yield lineOf(entry)
    yield* content
  }
  yield lineOf({ end: true })
}

/** Passes each entry to `take`, and reads `source` to its end. Throws `bad-backup`, `newer-backup`. */
export async function unpack(
  source: AsyncIterable<Buffer>,
  take: (entry: Entry) => Promise<void>,
): Promise<BackupSummary> {
  const reader = readerOf(source[Symbol.asyncIterator]())
  const head = HEAD.safeParse(await reader.line()).data
  if (!head) throw damaged('it is not a backup of halab')
  if (head.version > VERSION) throw newer()
  const summary = { createdAt: head.createdAt, files: 0, bytes: 0 }
  for (let count = 1; count <= BACKUP_LIMITS.entries; count += 1) {
    const line = await reader.line()
    if (END.safeParse(line).success) {
      // gzip compares its checksum only at the end.
      if (await reader.hasMore()) throw damaged('it has data after its end')
      return summary
    }
    const entry = ENTRY.safeParse(line).data
    if (!entry) throw damaged(`entry ${count} is damaged, or names a file that no backup has`)
    await take({ ...entry, content: reader.bytes(entry.bytes ?? 0) })
    summary.files += entry.bytes === null ? 0 : 1
    summary.bytes += entry.bytes ?? 0
  }
  throw damaged('it has too many files')
}

export const newer = (): HalabError =>
  new HalabError('newer-backup', 'This backup was written by a newer version of halab', {
    hint: 'Nothing was restored. Upgrade halab, and run this again.',
  })

function readerOf(chunks: AsyncIterator<Buffer, unknown>) {
  let waiting: Buffer = Buffer.alloc(0)
  const hasMore = async (): Promise<boolean> => {
    while (waiting.length === 0) {
      const next = await chunks.next()
      if (next.done) return false
      waiting = next.value
    }
    return true
  }
  /** Takes at least one byte, and at most as many as `wanted` says for what is waiting. */
  const take = async (wanted: () => number): Promise<Buffer> => {
    if (!(await hasMore())) throw damaged('its end is missing')
    const part = waiting.subarray(0, wanted())
    waiting = waiting.subarray(part.length)
    return part
  }
  return {
    hasMore,
    /** The value of the next line; undefined if that is too long or not JSON. */
    async line(): Promise<unknown> {
      let line = Buffer.alloc(0)
      while (line.at(-1) !== 0x0a) {
        line = Buffer.concat([line, await take(() => waiting.indexOf(0x0a) + 1 || waiting.length)])
        if (line.length > BACKUP_LIMITS.lineBytes) return undefined
      }
      try {
        return JSON.parse(line.toString()) as unknown
      } catch {
        return undefined
      }
    },
    async *bytes(count: number): AsyncIterable<Buffer> {
      for (let left = count; left > 0;) {
        const part = await take(() => left)
        left -= part.length
        yield part
      }
    },
  }
}
