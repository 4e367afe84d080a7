/** The control group that limits the memory of this process, in cgroup v1 or v2. */
import { existsSync, readFileSync } from 'node:fs'
import { totalmem } from 'node:os'
import { join } from 'node:path'

export interface MemoryGroup {
  readonly limitBytes: number
  /** Memory that the kernel cannot take back: everything except the cache of files on a disk. */
  usedBytes(): number
  pids(): readonly number[]
}

const V2 = {
  ...{ own: /^0::(.*)$/m, folder: '', limit: 'memory.max', usage: 'memory.current' },
  cache: /^(?:in)?active_file (\d+)$/gm,
}
const V1 = {
  ...{ own: /^\d+:memory:(.*)$/m, folder: 'memory' },
  ...{ limit: 'memory.limit_in_bytes', usage: 'memory.usage_in_bytes' },
  cache: /^total_(?:in)?active_file (\d+)$/gm,
}

/** Returns undefined if there is no limit. `own` is the text of `/proc/self/cgroup`. */
export function ownMemoryGroup(
  root = '/sys/fs/cgroup',
  own = readFileSync('/proc/self/cgroup', 'utf8'),
): MemoryGroup | undefined {
  const version = existsSync(join(root, 'cgroup.controllers')) ? V2 : V1
  const top = join(root, version.folder)
  // A container sees its own group at the top, even if /proc shows the path that the group has on the node.
  const folder = [join(top, version.own.exec(own)?.[1] ?? ''), top].find((each) =>
    existsSync(join(each, version.limit)),
  )
  if (folder === undefined) return undefined
  const read = (name: string) => readFileSync(join(folder, name), 'utf8')
  // Without a limit, v2 says `max`, and v1 has a huge number.
  const limitBytes = Number(read(version.limit))
  if (!(limitBytes < totalmem())) return undefined
  return {
    limitBytes,
    pids: () => read('cgroup.procs').split('\n').map(Number).filter(Boolean),
    usedBytes() {
      const caches = [...read('memory.stat').matchAll(version.cache)]
      return caches.reduce((rest, [, bytes]) => rest - Number(bytes), Number(read(version.usage)))
    },
  }
}
