/** Decides whether this machine can start another lab right now. */
import { LAB_LIMITS } from './limits.ts'

export interface Machine {
  readonly freeBytes: number
  readonly cores: number
  /** Number of labs that are booting. Most of their memory still counts as free. */
  readonly booting: number
  /** The cores that the labs take that have finished their start. */
  readonly usedCores?: number
}

/** `busy`: as many labs are booting as the machine can handle. `full`: there is not enough memory. */
export type Room = 'free' | 'busy' | 'full'

export function roomFor(labBytes: number, machine: Machine): Room {
  const { freeBytes, cores, booting, usedCores } = machine
  const leftBytes = freeBytes - booting * LAB_LIMITS.labBytes - LAB_LIMITS.reserveBytes
  if (leftBytes < labBytes) return 'full'
  return booting < bootsAtOnce(cores, usedCores) ? 'free' : 'busy'
}

/** How many labs may boot at the same time. Boots get the cores that the running labs leave. */
export function bootsAtOnce(cores: number, usedCores = 0): number {
  const { coresPerBoot } = LAB_LIMITS
  const beside = Math.round((cores - usedCores) / coresPerBoot)
  return Math.max(1, Math.min(Math.floor(cores / coresPerBoot), beside))
}
