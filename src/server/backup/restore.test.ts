/** What `restore` does with backups that are whole, damaged or made up, and what a backup leaves out. */
import * as fs from 'node:fs'
import { dirname, join } from 'node:path'
import { PassThrough, Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { DatabaseSync } from 'node:sqlite'
import { gzipSync } from 'node:zlib'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { databaseFile } from '../outbox/testing.ts'
import { finishRestore } from './finish.ts'
import { pack, unpack, type Entry } from './format.ts'
import { backUp, backUpToFile, restore } from './index.ts'

const { signal } = new AbortController()
const AT = '2026-03-02T10:00:00.000Z'

function folderWith(files: Readonly<Record<string, string>> = {}): string {
  const folder = dirname(databaseFile())
  for (const [path, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, path)), { recursive: true })
    fs.writeFileSync(join(folder, path), text)
  }
  return folder
}
const listed = (folder: string) => fs.readdirSync(folder, { recursive: true }).sort()
const file = (path: string, content: string | Buffer = 'x'): Entry => ({
  path,
  mtimeMs: 0,
  bytes: content.length,
  content: [Buffer.from(content)],
})
const made = async (...entries: Entry[]) => gzipSync(await buffer(pack(AT, entries)))
const restored = (state: string, backup: Buffer) => restore(state, Readable.from([backup]), signal)

test('all but the files of this machine arrive, with their times and closed to others', async () => {
  const left = ['server.json', 'place', 'prepared/golden/a', 'runs/a/best.json.77.part']
  const kept = ['new-feature/ä b\u2028.txt', 'runs/a/evidence.jsonl', 'saved-scores.json']
  const state = folderWith(Object.fromEntries([...left, ...kept].map((path) => [path, path])))
  const elsewhere = folderWith({ 'key.pem': '' })
  fs.symlinkSync(elsewhere, join(state, 'tls'))
  fs.symlinkSync(elsewhere, join(state, 'runs/a/link'))
  for (const path of ['runs/a/evidence.jsonl', 'runs/a'])
    fs.utimesSync(join(state, path), new Date(AT), new Date(AT))
  const out = new PassThrough()
  const [written, backup] = await Promise.all([backUp(state, out, signal), buffer(out)])
  expect(written).toMatchObject({ files: 4, skipped: ['runs/a/link'] })

  const there = folderWith({ place: 'docker', '.restoring-4194305/old': '' })
  expect(await restored(there, backup)).toMatchObject({ files: 4, bytes: written.bytes })
  const folders = ['new-feature', 'runs', 'runs/a', 'tls']
  expect(listed(there)).toEqual([...kept, ...folders, 'tls/key.pem', 'place'].sort())
  for (const path of kept) expect(fs.readFileSync(join(there, path), 'utf8')).toBe(path)
  const facts = (path: string) => {
    const { mode, mtime } = fs.statSync(join(there, path))
    return [mode & 0o777, mtime.toISOString()]
  }
  expect(['runs/a', 'runs/a/evidence.jsonl'].map(facts)).toEqual([
    [0o700, AT],
    [0o600, AT],
  ])
  await expect(restored(there, backup)).rejects.toMatchObject({ code: 'state-exists' })
})

test('any files survive packing, however the bytes are cut into pieces', async () => {
  const contents = fc.array(fc.uint8Array({ maxLength: 40 }).map((each) => Buffer.from(each)))
  await fc.assert(
    fc.asyncProperty(contents, fc.integer({ min: 1, max: 99 }), async (all, size) => {
      const whole = await buffer(
        pack(
          AT,
          all.map((each, n) => file(`f${n}`, each)),
        ),
      )
      const pieces = Array.from({ length: Math.ceil(whole.length / size) }, (_, n) =>
        whole.subarray(n * size, (n + 1) * size),
      )
      const found: Buffer[] = []
      await unpack(Readable.from(pieces), async ({ content }) => {
        found.push(await buffer(Readable.from(content)))
      })
      expect(found).toEqual(all)
    }),
    { numRuns: 30 },
  )
})

test('a backup that is cut off or has a changed byte restores nothing', async () => {
  const whole = await made(file('a', 'first'), file('b', 'second'))
  const state = folderWith()
  // The ten bytes of gzip's header and the unused bits before its trailer have no effect on the content.
  const places = fc
    .integer({ min: 10, max: whole.length - 1 })
    .filter((at) => at !== whole.length - 9)
  await fc.assert(
    fc.asyncProperty(places, async (at) => {
      const changed = Buffer.from(whole.map((byte, index) => (index === at ? byte ^ 0xff : byte)))
      for (const broken of [whole.subarray(0, at), changed]) {
        await expect(restored(state, broken)).rejects.toMatchObject({ code: 'bad-backup' })
        expect(listed(state)).toEqual([])
      }
    }),
    { numRuns: 40 },
  )
})

test('a backup that halab cannot have written restores nothing', async () => {
  const newerFile = databaseFile()
  using database = new DatabaseSync(newerFile)
  database.exec('PRAGMA user_version = 999')
  const paths = ['../out', 'a/../../out', '/out', 'a\\b', '', 'ok', 'ok/below', 'no/folder']
  const ofMachine = ['server.json', 'halab.sqlite-wal', '.restored']
  const cases: (readonly [Buffer | Promise<Buffer>, string])[] = [
    ...[...paths, ...ofMachine].map(
      (path) => [made(file('ok'), file(path)), 'bad-backup'] as const,
    ),
    [made(file('halab.sqlite', 'no database'.repeat(100))), 'bad-backup'],
    [made(file('halab.sqlite', fs.readFileSync(newerFile))), 'newer-backup'],
    [made(file('ok'), { ...file('huge'), bytes: 2 ** 52 }), 'disk-full'],
    [gzipSync(`{"format":"halab-backup","version":2,"createdAt":"${AT}"}\n`), 'newer-backup'],
    [gzipSync('x'.repeat(100_000)), 'bad-backup'],
    [Buffer.from('{"format":"halab-class"}'), 'bad-backup'],
    [Buffer.alloc(0), 'bad-backup'],
  ]
  const around = folderWith()
  for (const [backup, code] of cases) {
    await expect(restored(join(around, 'state'), await backup)).rejects.toMatchObject({ code })
    expect(listed(around)).toEqual(['state'])
  }
})

test('a restore that was killed while it moved the files is finished', () => {
  const state = folderWith({ 'runs/new/a': '', '.restored/runs/old/a': '', '.restored/b': '' })
  finishRestore(state)
  expect(listed(state)).toEqual(['b', 'runs', 'runs/new', 'runs/new/a', 'runs/old', 'runs/old/a'])
})

test('a backup that fails says why, and leaves the earlier one', async () => {
  const out = folderWith({ backup: 'earlier' })
  const fails = (state: string, path: string, code: string) =>
    expect(backUpToFile(state, path, signal)).rejects.toMatchObject({ code })
  const state = folderWith({ 'halab.sqlite': 'no database'.repeat(100) })
  await fails(state, join(out, 'backup'), 'cannot-read')
  await fails(folderWith({ place: '' }), join(out, 'backup'), 'no-state')
  for (const path of [join(state, 'backup'), out, join(out, 'no/backup')])
    await fails(state, path, 'bad-file')
  expect([listed(out), fs.readFileSync(join(out, 'backup'), 'utf8')]).toEqual([
    ['backup'],
    'earlier',
  ])
  await expect(
    backUp(folderWith({ a: '' }), fs.createWriteStream('/dev/full'), signal),
  ).rejects.toMatchObject({ code: 'disk-full' })
})
