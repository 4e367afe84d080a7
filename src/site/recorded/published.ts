/** The recordings of the lessons, as the build publishes them. Paths are relative to the checkout, where the build runs. */
import { existsSync, globSync, readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { readInvestigation } from '../../course/check/investigation.ts'
import {
  RECORDING_ENDING,
  formatRecording,
  recordingFileOf,
  recordingPathOf,
} from '../../evidence/recording/index.ts'
import { onSite } from '../base.ts'
import { courseLessons } from '../lessons.ts'
import { CLIPS, recordingNamed } from '../replay/recordings.ts'

const hasInvestigation = (id: string): boolean => existsSync(recordingFileOf(`${id}.looks`))

/** What the pane loads for a lesson; undefined if it has no recording. */
export function recordingAddressOf(id: string): string | undefined {
  if (hasInvestigation(id)) return onSite(`${recordingPathOf(id)}.json`)
  return existsSync(recordingFileOf(id)) ? onSite(`${recordingPathOf(id)}.jsonl.gz`) : undefined
}

/** The content of each file, by its path on the site. */
export async function publishedRecordings(): Promise<ReadonlyMap<string, Buffer>> {
  const files = new Map<string, Buffer>()
  for (const file of globSync(`*/*${RECORDING_ENDING}`, { cwd: 'content' })) {
    const id = file.replaceAll('\\', '/').slice(0, -RECORDING_ENDING.length)
    files.set(`${recordingPathOf(id)}.jsonl.gz`, readFileSync(recordingFileOf(id)))
  }
  for (const { id, lab = null } of (await courseLessons()).filter((each) =>
    hasInvestigation(each.id),
  )) {
    const investigation = await readInvestigation('.', { lab, continues: null })
    files.set(`${recordingPathOf(id)}.json`, Buffer.from(JSON.stringify(investigation)))
  }
  for (const name of CLIPS.keys())
    files.set(`/recordings/${name}.jsonl.gz`, gzipSync(formatRecording(recordingNamed(name))))
  return files
}
