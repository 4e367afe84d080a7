/** Whether the machine has the memory and the CPU for a spare. A lab sees the same values in /proc as the host. */
import { cpus } from 'node:os'
import { meminfo } from '../../engines/namespaces/swap/meminfo.ts'
import type { SpareSetting } from '../../engines/spare-setting.ts'
import { SPARE_LIMITS } from './limits.ts'

/** `to-keep`: a spare may stay, but no new one may boot. `none`: the memory of a spare is needed. */
export type SpareRoom = 'to-boot' | 'to-keep' | 'none'

export interface SpareMachine {
  availableBytes(): number
  /** For how long all cores together have been idle since the machine started. */
  idleMs(): number
}

const THIS_MACHINE: SpareMachine = {
  availableBytes: () => meminfo().available,
  idleMs: () => cpus().reduce((sum, { times }) => sum + times.idle, 0),
}

/**
 * Returns a function that reports the room, with the CPU that was idle since its last call. `spareBytes` returns the
 * memory that a spare would take.
 */
export function watchRoom(
  { hiddenBytes, ignoresCpu }: SpareSetting,
  spareBytes: () => number,
  machine = THIS_MACHINE,
): () => SpareRoom {
  const sample = () => ({ atMs: performance.now(), idleMs: machine.idleMs() })
  let last = sample()
  return () => {
    const before = last
    last = sample()
    const leftBytes = machine.availableBytes() - hiddenBytes - SPARE_LIMITS.keptFreeBytes
    if (leftBytes < 0) return 'none'
    const idleCores = (last.idleMs - before.idleMs) / (last.atMs - before.atMs)
    const hasCpu = ignoresCpu || idleCores >= SPARE_LIMITS.idleCores
    const neededBytes = spareBytes() + SPARE_LIMITS.marginBytes
    return hasCpu && leftBytes >= neededBytes ? 'to-boot' : 'to-keep'
  }
}
