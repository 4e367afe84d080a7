import { lstatSync } from 'node:fs'
import { posix } from 'node:path'
import type { Node } from '../../engines/types.ts'
import { HalabError } from '../../../lib/errors.ts'
import type { KubeVolume } from '../../../lib/kube-client/index.ts'
import { holdFolder } from '../../node/node-files.ts'
import { isOfTheSystem } from './place.ts'

export type HostPath = NonNullable<KubeVolume['hostPath']>

/**
 * The kind of file that each type of hostPath demands: in the real kubelet's words, and as an option of the command
 * `test`.
 */
const TYPES: Readonly<Record<string, readonly [what: string, test: string]>> = {
  Directory: ['a directory', '-d'],
  DirectoryOrCreate: ['a directory', '-d'],
  File: ['a file', '-f'],
  FileOrCreate: ['a file', '-f'],
  Socket: ['a socket file', '-S'],
  CharDevice: ['a character device', '-c'],
  BlockDevice: ['a block device', '-b'],
}

/**
 * Shell script that creates a missing path. Pods may ask for folders outside the node's standard ones, so the script
 * remounts the node's root as writable, but only in its own mount namespace.
 */
const PROVIDE = `
mount -o remount,bind,rw /
if ! [ -e "$1" ]; then
  case $2 in
    ''|DirectoryOrCreate) mkdir -p "$1" || exit ;;
    FileOrCreate) : >"$1" || exit ;;
  esac
fi
test "$3" "$1"`

/**
 * Checks a hostPath, and creates it if necessary, as the real kubelet and its runtime do. If the volume sets no type, a
 * missing path becomes a folder. Throws HalabError `volume-failed`.
 */
export async function prepareHostPath(
  node: Pick<Node, 'exec' | 'name' | 'path'>,
  { path, type = '' }: HostPath,
): Promise<void> {
  if (!path.startsWith('/'))
    throw new HalabError('volume-failed', `hostPath ${JSON.stringify(path)} is not absolute`)
  // If the volume sets no type, the only task is to create a missing path. In the system's folders, this is impossible,
  // so there is nothing to do for a path there.
  if (type === '' && isOfTheSystem(path)) return
  if (isPlain(node, path, type)) return
  const [what, test] = TYPES[type] ?? ['there', '-e']
  const inOwnMounts = ['unshare', '--mount', '--propagation', 'private', '/bin/sh', '-c', PROVIDE]
  const { exitCode, stderr } = await node.exec([...inOwnMounts, 'sh', path, type, test])
  if (exitCode === 0) return
  const why = stderr.trim() || `${path} is not ${what}`
  throw new HalabError('volume-failed', `hostPath type check failed: ${why}`)
}

/**
 * True if the agent itself can see that the path has the right type, as with all mounts of a control plane. Then no
 * command has to run on the node. If the path is a symbolic link, only the node can follow it.
 */
function isPlain(node: Pick<Node, 'name' | 'path'>, path: string, type: string): boolean {
  try {
    using folder = holdFolder(node, posix.dirname(path))
    const found = lstatSync(`${folder.path}/${posix.basename(path)}`)
    return found.isDirectory()
      ? /^(Directory.*)?$/.test(type)
      : found.isFile() && /^(File.*)?$/.test(type)
  } catch {
    return false
  }
}
