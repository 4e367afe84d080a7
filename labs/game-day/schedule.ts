/** Draws the faults of a game from the seed: which ones come, in which order, and when. */
import { drawFrom, shuffled } from '../../src/grading/index.ts'
import { DISK_REPAIR_SHARES, LEAD_IN_MS, ROUND_MS } from './limits.ts'
import { CONTROL_PLANES, faultsIn } from './rules.ts'

export type FaultKind =
  | 'worker-off'
  | 'worker-cut'
  | 'balancer-off'
  | 'disk-lost'
  | 'server-frozen'
  | 'leader-cut'
  | 'control-plane-off'

export interface Round {
  readonly kind: FaultKind
  /** Time since the start of the game, without pauses. */
  readonly atMs: number
}

/**
 * The faults of every game. Those in one list stay together: a second control plane node fails right after the lost
 * disk, so etcd keeps its quorum only if the member was replaced in time.
 */
const ALWAYS: readonly (readonly FaultKind[])[] = [
  ['worker-off'],
  ['balancer-off'],
  ['disk-lost', 'server-frozen'],
]
/** The faults from which a longer game takes the rest. */
const MORE: readonly FaultKind[] = ['worker-cut', 'balancer-off', 'leader-cut', 'control-plane-off']

/** The rounds of a game. `game` counts the games since the last reset, so that each has an order of its own. */
export function scheduleOf(seed: number, game: number, minutes: number): Round[] {
  const more = shuffled(seed, `more ${game}`, MORE)
  const extra = Array.from({ length: faultsIn(minutes) - ALWAYS.flat().length }, (_, i) =>
    more.slice(i % more.length).slice(0, 1),
  )
  const kinds = shuffled(seed, `order ${game}`, [...ALWAYS, ...extra]).flat()
  const sharesOf = (some: readonly FaultKind[]): number =>
    some.reduce((sum, kind) => sum + (kind === 'disk-lost' ? DISK_REPAIR_SHARES : 1), 0)
  const spareMs = minutes * 60_000 - LEAD_IN_MS - kinds.length * ROUND_MS
  return kinds.map((kind, i) => ({
    kind,
    atMs: LEAD_IN_MS + i * ROUND_MS + (spareMs * sharesOf(kinds.slice(0, i))) / sharesOf(kinds),
  }))
}

/** The only API server that the balancers know at first. It is the one that freezes. */
export function onlyServerOf(seed: number): string {
  return CONTROL_PLANES[drawFrom(seed, 'only server', CONTROL_PLANES.length)] ?? CONTROL_PLANES[0]
}
