/** Writes the recordings of `halab lessons --record`, each beside its lesson. */
import { homedir, hostname, release } from 'node:os'
import { join } from 'node:path'
import {
  type Disguises,
  LESSON_RECORDING_BYTES,
  type RecordedLesson,
  disguised,
  lessonRecording,
} from '../../../course/check/index.ts'
import { recordingFileOf } from '../../../evidence/recording/index.ts'
import { replaceFile } from '../../../lib/disk/index.ts'
import { HalabError } from '../../../lib/errors.ts'
import { cacheDir, checkoutDir, runtimeDir, stateDir } from '../../../lib/paths.ts'
import { type Io, note } from '../../output/io.ts'
import { packedFor, recordingOf } from '../runs/record.ts'

/** The run has ended, so that its archive also has what an incident keeps from the learner. Throws `recording-too-large`. */
export async function writeRecordings(
  name: string,
  recorded: readonly RecordedLesson[],
  root: string,
  io: Io,
): Promise<void> {
  const run = await recordingOf(name, undefined, root)
  const nodes = run.head.nodes.map((node) => node.name)
  const disguises = machineWords(root).filter(
    ([text]) => ![...IN_EVERY_LAB, ...nodes].includes(text),
  )
  for (const { lesson, takes } of recorded) {
    const file = recordingFileOf(lesson.id)
    const content = packedFor(file, disguised(lessonRecording(lesson, takes, run), disguises))
    if (content.length > LESSON_RECORDING_BYTES)
      throw new HalabError('recording-too-large', `${file} would take ${content.length} bytes`, {
        hint: `The limit is ${LESSON_RECORDING_BYTES} bytes, because readers load it on phones. Print less, or split the lesson.`,
      })
    await replaceFile({ path: join(root, file), content, mode: 0o644 })
    note(io, `Recorded ${file} (${Math.ceil(content.length / 1000)} kB)`)
  }
}

/** A machine may be named like something in a lab. Such a name says nothing about it, and must stay. */
const IN_EVERY_LAB =
  '/ /root /home/learner /opt/halab localhost halab lab node api etcd lb web kubernetes'.split(' ')

/** A folder comes before the folders that may contain it. */
const machineWords = (root: string): Disguises => [
  [root, '/course'],
  [checkoutDir, '/opt/halab'],
  [cacheDir(), '/cache'],
  [stateDir(), '/state'],
  [runtimeDir(), '/run'],
  [homedir(), '/home/learner'],
  [release(), 'linux'],
  [hostname(), 'host'],
]
