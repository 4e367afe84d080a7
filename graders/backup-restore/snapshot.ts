/** Reads the learner's snapshot, and checks its content, not only whether the file exists. */
import { type GraderContext, type Verdict, fail, unanswered } from '../../src/grading/index.ts'

const SNAPSHOT = '/home/learner/snapshot.db'

/**
 * A snapshot consists of whole sectors followed by a SHA-256 checksum. A bare database has no checksum. etcdutl
 * distinguishes them in the same way.
 */
const SECTOR_BYTES = 512
const CHECKSUM_BYTES = 32

export interface Snapshot {
  readonly hash: number
  readonly revision: number
  readonly totalKey: number
}
interface Reading {
  /** The file's size, modification time and inode; empty if there is no file. */
  readonly file: string
  readonly found: Promise<Snapshot | Verdict>
}

/**
 * The last reading of each run, keyed by the `sightings` that all gradings of a run share. Each grading looks at the
 * file's metadata, but reads the file again only if the metadata has changed.
 */
const readings = new WeakMap<object, Reading>()

export async function readSnapshot(context: GraderContext): Promise<Snapshot | Verdict> {
  const { query, signal, sightings } = context
  const stat = await query.exec('workstation', ['stat', '-c', '%s %y %i', SNAPSHOT], signal)
  if (!stat.ok) return unanswered(stat)
  const file = stat.value.exitCode === 0 ? stat.value.stdout : ''
  const before = readings.get(sightings)
  const reading = before?.file === file ? before : { file, found: read(context, file) }
  readings.set(sightings, reading)
  const found = await reading.found
  // If the node could not be queried, the next grading tries again.
  if ('status' in found && found.status !== 'fail') readings.delete(sightings)
  return found
}

async function read({ query, signal }: GraderContext, file: string): Promise<Snapshot | Verdict> {
  if (file === '') {
    return fail(
      'no-snapshot',
      'There is no snapshot.db in your home directory on the workstation. Save a snapshot there.',
    )
  }
  const argv = ['etcdutl', 'snapshot', 'status', SNAPSHOT, '-w', 'json']
  const status = await query.exec('workstation', argv, signal)
  if (!status.ok) return unanswered(status)
  const bytes = Number(file.split(' ', 1)[0])
  const snapshot = status.value.exitCode === 0 ? snapshotOf(status.value.stdout) : null
  if (snapshot && bytes % SECTOR_BYTES !== CHECKSUM_BYTES) {
    return fail(
      'not-a-snapshot',
      '~/snapshot.db has no trailing checksum, so it is a raw copy of etcd’s database file. Only a real snapshot counts. Create it with etcdctl snapshot save.',
    )
  }
  return (
    snapshot ??
    fail(
      'not-a-snapshot',
      `etcdutl cannot read ~/snapshot.db (${bytes} bytes) as a snapshot. Create it with etcdctl snapshot save.`,
    )
  )
}

function snapshotOf(stdout: string): Snapshot | null {
  try {
    const told = JSON.parse(stdout) as Partial<Snapshot>
    const { hash = 0, revision = 0, totalKey = 0 } = told
    return hash !== 0 && revision > 0 && totalKey > 0 ? { hash, revision, totalKey } : null
  } catch {
    return null
  }
}
