/** Which files of the state folder a backup has: all but those that are named here. */

export const DATABASE = 'halab.sqlite'
/** `restore` unpacks into a folder with this prefix, and renames it to `RESTORED` when all of it has been checked. */
export const RESTORING = '.restoring-'
export const RESTORED = '.restored'

/** These belong to this machine or to a running process. The copy of the database includes its journal. */
const LEFT_OUT: ReadonlySet<string> = new Set([
  ...['server.json', 'place', 'prepared', 'machine-id', 'relay.log', 'lost+found', RESTORED],
  ...['-wal', '-shm', '-journal'].map((ending) => DATABASE + ending),
])

/** `path` is relative to the state folder, with `/`. A file that ends in `.PID.part` is just being written. */
export function isLeftOut(path: string): boolean {
  const [first = ''] = path.toLowerCase().split('/')
  return LEFT_OUT.has(first) || first.startsWith(RESTORING) || /\.\d+\.part$/.test(path)
}

/** Whether the path stays below the state folder on every system. */
export const isPlainPath = (path: string): boolean =>
  path.split('/').every((name) => !/^[. ]*$|[\\\p{Cc}]/u.test(name))
