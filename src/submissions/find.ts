/** Finds the submissions in the paths that a user has named, and whose they are. */
import { dirname, join } from 'node:path'
import { HalabError } from '../errors.ts'
import type { LmsLearner } from '../wire/grades.ts'
import { type Entry, entriesOf, entryAt } from './entry.ts'
import {
  isAnswersName,
  isMainScriptName,
  isRecordingName,
  isScriptName,
  isTeachersName,
} from './file-names.ts'
import { GRADE_LIMITS } from './limits.ts'
import { lmsNameOf } from './lms-names.ts'
import { isZip, openZip } from './zip.ts'

/** Whether a folder or zip file is `one` submission, or `each` of its entries is one. With `guess`, its names decide. */
export type Layout = 'guess' | 'one' | 'each'

export interface Submission {
  readonly id: string
  readonly path: string
  readonly learner: LmsLearner | null
  /** Files, folders and zip files, under the names that the learner gave them. */
  readonly entries: readonly Entry[]
}

export interface Found {
  readonly submissions: readonly Submission[]
  readonly skipped: readonly string[]
}

interface Placed {
  readonly path: string
  readonly entry: Entry
}

/** Reads only names, so a broken submission is found like any other. Throws `bad-work`, `bad-zip`, `too-big`. */
export async function findSubmissions(paths: readonly string[], layout: Layout): Promise<Found> {
  const placed: Placed[] = []
  const skipped: string[] = []
  for (const path of new Set(paths)) {
    const entry = await entryAt(path)
    const inside = await submissionsIn({ path, entry }, layout)
    if (!inside) placed.push({ path, entry })
    for (const each of inside ?? []) {
      const { name, kind } = each.entry
      if (kind === 'file' && isTeachersName(name) && !lmsNameOf(name)) skipped.push(each.path)
      else placed.push(each)
    }
  }
  if (placed.length === 0)
    throw new HalabError('bad-work', `There is no submission in ${paths.join(', ')}`, {
      hint: 'Name a folder that has a file or a folder for each learner.',
    })
  return { submissions: withUniqueIds(byLearner(placed)), skipped }
}

/** Returns the entries of a folder of submissions, and undefined for a single submission. */
async function submissionsIn(
  { path, entry }: Placed,
  layout: Layout,
): Promise<readonly Placed[] | undefined> {
  if (layout === 'one' || (layout === 'guess' && lmsNameOf(entry.name))) return undefined
  const entries = await entriesIn(entry, layout)
  if (!entries) return undefined
  const placed = entries.map((each) => ({ path: join(path, each.name), entry: each }))
  if (layout === 'each' || entries.some(({ name }) => lmsNameOf(name))) return placed
  const [only, second] = placed
  if (only?.entry.kind === 'folder' && !second) {
    // Unpacking a download and packing it again puts a folder around it.
    const below = await entriesOf(only.entry).catch(() => [])
    if (below.some(({ name }) => lmsNameOf(name))) return submissionsIn(only, layout)
  }
  // A learner's own zip file may have several scripts, and must not become several submissions.
  return entry.kind === 'folder' && (await hasSeveralWorks(entries)) ? placed : undefined
}

async function entriesIn(entry: Entry, layout: Layout): Promise<Entry[] | undefined> {
  if (entry.kind === 'folder') return entriesOf(entry)
  if (!isZip(entry)) return undefined
  if (entry.bytes > GRADE_LIMITS.downloadBytes)
    throw new HalabError(
      'too-big',
      `${entry.name} is larger than ${GRADE_LIMITS.downloadBytes / 2 ** 20} MiB`,
      { hint: 'Unpack it, and name the folder.' },
    )
  const entries = openZip(entry).then(entriesOf)
  // A broken zip file may be the work of one learner. It then gets its result when it is read.
  return layout === 'each' ? entries : entries.catch(() => undefined)
}

async function hasSeveralWorks(entries: readonly Entry[]): Promise<boolean> {
  if (entries.some(({ name }) => isMainScriptName(name) || isAnswersName(name))) return false
  const folders = entries.filter((entry) => entry.kind === 'folder')
  const files = entries.filter(({ kind, name }) => kind === 'file' && !isTeachersName(name))
  if (files.length === 0) return folders.length > 1
  const below = await Promise.all(folders.map((folder) => entriesOf(folder).catch(() => [])))
  return files.filter(isWork).length + below.filter((each) => each.some(isWork)).length > 1
}

const isWork = (entry: Entry): boolean =>
  isScriptName(entry.name) || isRecordingName(entry.name) || isZip(entry)

/** Joins the files that a platform has named after the same learner. */
function byLearner(placed: readonly Placed[]): Submission[] {
  const found = new Map<string, Submission>()
  for (const { path, entry } of placed) {
    const named = lmsNameOf(entry.name)
    if (!named) {
      const id = entry.kind === 'file' ? entry.name.replace(/(?<=.)\.\w+(\.gz)?$/, '') : entry.name
      found.set(path, { id, path, learner: null, entries: [entry] })
      continue
    }
    const { id, learner, rest } = named
    const key = `${dirname(path)}\0${id}`
    const before = found.get(key) ?? { id, path, learner, entries: [] }
    const own = { ...entry, name: rest || entry.name }
    found.set(key, { ...before, entries: [...before.entries, own] })
  }
  return [...found.values()]
}

function withUniqueIds(submissions: readonly Submission[]): Submission[] {
  const byId = Map.groupBy(submissions, ({ id }) => id)
  return submissions.map((each) =>
    byId.get(each.id)?.length === 1 ? each : { ...each, id: each.path },
  )
}
