/**
 * The memory and the cores that this process may use. In a container, or in a service with limits, /proc describes the
 * host, so the limits of the process's control group and of the groups above it count, too (cgroup v1 and v2).
 */
import { existsSync, readFileSync } from 'node:fs'
import { availableParallelism, cpus, totalmem } from 'node:os'
import { join } from 'node:path'
import { isInContainer } from './paths.ts'

export interface Memory {
  readonly totalBytes: number
  /** What programs can still use without swapping; infinite if the system does not report it. */
  readonly freeBytes: number
}

/** A control group that counts memory. Each call reads the group's files again, because its limit can change. */
export interface MemoryGroup {
  /** At least the host's memory if the group has no limit. */
  limitBytes(): number
  /** Memory that the kernel cannot take back: everything except its caches of what is on a disk. */
  usedBytes(): number
  pids(): readonly number[]
}

const V2 = {
  limit: 'memory.max',
  usage: 'memory.current',
  cache: /^(?:(?:in)?active_file|slab_reclaimable) (\d+)$/gm,
}
const V1 = {
  limit: 'memory.limit_in_bytes',
  usage: 'memory.usage_in_bytes',
  cache: /^total_(?:in)?active_file (\d+)$/gm,
}

/** In all functions, `root` is the folder that has `proc` and `sys`. */
export function memoryHere(root = '/'): Memory {
  const available = /^MemAvailable:\s+(\d+) kB/m.exec(read(root, 'proc/meminfo'))?.[1]
  let [totalBytes, freeBytes] = [totalmem(), Number(available ?? Infinity) * 1024]
  for (const folder of groupFolders(root, 'memory')) {
    const group = memoryGroup(root, folder)
    // Version 1 also shows the limit of the groups above, which a container cannot see.
    const inherited = /^hierarchical_memory_limit (\d+)$/m.exec(read(folder, 'memory.stat'))?.[1]
    const limit = Math.min(group.limitBytes(), Number(inherited ?? Infinity))
    if (limit >= totalmem()) continue
    totalBytes = Math.min(totalBytes, limit)
    freeBytes = Math.min(freeBytes, Math.max(0, limit - group.usedBytes()))
  }
  return { totalBytes, freeBytes }
}

/** The group of this process; undefined if it has no memory limit of its own. */
export function ownMemoryGroup(root = '/'): MemoryGroup | undefined {
  const [own] = groupFolders(root, 'memory').map((folder) => memoryGroup(root, folder))
  return own && own.limitBytes() < totalmem() ? own : undefined
}

/** The cores that this process may use, after its affinity and its CPU quota. A quota can make this a fraction. */
export function coresHere(root = '/'): number {
  const quota = Math.min(...groupFolders(root, 'cpu').map(quotaOf))
  const usable = availableParallelism()
  if (quota >= usable + 1) return usable
  // Node sees some quotas itself and rounds them down, so its number may be less than the affinity allows.
  const allowed = coreMaskHere(root).toString(2).replaceAll('0', '').length
  return Math.min(quota, Math.max(usable, allowed))
}

/** The affinity of this process, with one bit for each core. It is 0 on systems other than Linux. */
export function coreMaskHere(root = '/'): bigint {
  const mask = /^Cpus_allowed:\s+(\S+)/m.exec(read(root, 'proc/self/status'))?.[1] ?? '0'
  return BigInt(`0x${mask.replaceAll(',', '')}`)
}

/** For how long all cores together have been idle since the machine started. */
export const idleMsHere = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0)

/** Returns a function that reports how many cores were idle, on average, since its last call. */
export function idleCoresReader(idleMs = idleMsHere): () => number {
  const sample = () => ({ atMs: performance.now(), idleMs: idleMs() })
  let last = sample()
  return () => {
    const before = last
    last = sample()
    return (last.idleMs - before.idleMs) / (last.atMs - before.atMs)
  }
}

/** A sentence for hints: how to give halab more memory than it has now. */
export function moreMemoryHint(env = process.env, memory = memoryHere()): string {
  const isLimited = memory.totalBytes < totalmem()
  if (!isInContainer(env))
    return isLimited
      ? 'Raise the memory limit of the container or service in which halab runs.'
      : 'Close programs that use much memory, or give the virtual machine more.'
  return isLimited
    ? 'Give the container more memory, for example with `docker update --memory 4g --memory-swap 4g halab`.'
    : 'Close other programs, or give Docker more memory: in Docker Desktop under Settings > Resources, on Windows with `memory` in .wslconfig.'
}

function memoryGroup(root: string, folder: string): MemoryGroup {
  const files = isUnified(root) ? V2 : V1
  return {
    // Without a limit, version 2 says `max`, and version 1 has a huge number.
    limitBytes: () => Number(/^\d+$/.exec(read(folder, files.limit))?.[0] ?? Infinity),
    usedBytes() {
      const caches = [...read(folder, 'memory.stat').matchAll(files.cache)]
      const usage = Number(read(folder, files.usage))
      return caches.reduce((rest, [, bytes]) => rest - Number(bytes), usage)
    },
    pids: () => read(folder, 'cgroup.procs').split('\n').map(Number).filter(Boolean),
  }
}

/** In hundredths of a core at the finest. Without a quota, version 2 says `max`, and version 1 says -1. */
function quotaOf(folder: string): number {
  const v1 = () => `${read(folder, 'cpu.cfs_quota_us')} ${read(folder, 'cpu.cfs_period_us')}`
  const [, quota, period] = /^(\d+) (\d+)$/.exec(read(folder, 'cpu.max') || v1()) ?? []
  return quota ? Math.ceil((100 * Number(quota)) / Number(period)) / 100 : Infinity
}

/**
 * The folders of this process's group and of the groups above it, innermost first. A container sees only its own group,
 * at the top, even if /proc shows the path that the group has on the host.
 */
function groupFolders(root: string, controller: 'memory' | 'cpu'): readonly string[] {
  const [line, top] = isUnified(root)
    ? ['0:', join(root, 'sys/fs/cgroup')]
    : [`\\d+:(?:\\w+,)*${controller}(?:,\\w+)*`, join(root, 'sys/fs/cgroup', controller)]
  const path = new RegExp(`^${line}:(.*)$`, 'm').exec(read(root, 'proc/self/cgroup'))?.[1] ?? ''
  const names = path.split('/').filter(Boolean)
  const isVisible = !names.includes('..') && existsSync(join(top, ...names))
  const below = isVisible ? names.map((_, last) => join(top, ...names.slice(0, last + 1))) : []
  return [...below.toReversed(), top]
}

const isUnified = (root: string): boolean =>
  existsSync(join(root, 'sys/fs/cgroup/cgroup.controllers'))

/** Returns an empty text if the file cannot be read: other systems, and groups without a controller, do not have it. */
function read(folder: string, name: string): string {
  try {
    return readFileSync(join(folder, name), 'utf8').trim()
  } catch {
    return ''
  }
}
