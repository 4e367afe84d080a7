/** Finds out whether a file of the site gives a lab away: a recorded run of the lab, or the lesson that explains it. */
import { readdir, readFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { unescape } from 'node:querystring'
import { gunzipSync } from 'node:zlib'
import { recordingPathOf } from '../../../evidence/recording/index.ts'
import type { CourseLesson } from '../../pool/course.ts'

interface Spoiler {
  readonly kind: 'lesson' | 'recording'
  readonly lab: string
}

const EXPLAINED = '-explained'
const RECORDING = '.jsonl'

/**
 * Returns a function that finds the spoiler at a URL. It looks for the file's name anywhere in the decoded path, because
 * many paths lead to the same file.
 */
export function findSpoilers(
  dist: string,
  course: readonly CourseLesson[],
): (url: string) => Promise<Spoiler | undefined> {
  let recordings: Promise<ReadonlyMap<string, string>> | undefined
  return async (url) => {
    const path = unescape(unescape(url.split('?')[0] ?? '')).toLowerCase()
    const recorded = course.find(({ id }) => path.includes(`${basename(recordingPathOf(id))}.`))
    if (recorded?.lab) return { kind: 'recording', lab: recorded.lab }
    const lesson = course.find(({ id }) => id.endsWith(EXPLAINED) && path.includes(basename(id)))
    if (lesson?.lab) return { kind: 'lesson', lab: lesson.lab }
    if (!path.includes(RECORDING)) return undefined
    recordings ??= labsOfRecordings(join(dist, 'recordings'))
    const [, lab] = [...(await recordings)].find(([name]) => path.includes(name)) ?? []
    return lab === undefined ? undefined : { kind: 'recording', lab }
  }
}

/** The lab of each recording, by the name of its file. */
async function labsOfRecordings(folder: string): Promise<ReadonlyMap<string, string>> {
  const labs = new Map<string, string>()
  for (const name of await readdir(folder).catch(() => [])) {
    if (!name.endsWith(`${RECORDING}.gz`)) continue
    const text = gunzipSync(await readFile(join(folder, name)))
    const head = JSON.parse(text.toString('utf8', 0, text.indexOf('\n'))) as {
      readonly lab: string
    }
    labs.set(name, head.lab)
  }
  return labs
}
