/** What the director and the grader both need to know: whether the runners are served, and where they are connected. */
import {
  type Finding,
  type History,
  type Interval,
  type Timeline,
  allHold,
  appUp,
  holdsFor,
  inRotation,
  timeline,
  union,
} from '../../src/grading/index.ts'
import { MOST_PERCENT, RUNNERS, STABLE_MS } from './limits.ts'
import { BALANCER, PROBE, SERVERS } from './scene.ts'

/** Topic of the note that a test's rolling restart is over. */
export const RESTARTED = 'test-restarted'

/** The open connections of the API servers from `ms` on. */
export interface Spread {
  readonly ms: number
  /** The fullest server comes first. */
  readonly servers: readonly { readonly name: string; readonly connections: number }[]
  readonly total: number
  /** The server that has too large a share, if there is one. */
  readonly overfull: string | undefined
  readonly evidence: readonly number[]
}

function spreads(history: History): Spread[] {
  const open = new Map<string, number>()
  return history.rotation(BALANCER, 'boot').map(({ ms, server, connections, evidence }) => {
    open.set(server, connections)
    const servers = SERVERS.map((name) => ({ name, connections: open.get(name) ?? 0 }))
    const total = servers.reduce((sum, each) => sum + each.connections, 0)
    const overfull = servers.find((each) => 100 * each.connections > MOST_PERCENT * total)?.name
    servers.sort((a, b) => b.connections - a.connections)
    return { ms, servers, total, overfull, evidence }
  })
}

export const spreadAt = (history: History, ms: number): Spread | undefined =>
  spreads(history).findLast((each) => each.ms <= ms)

/** Whether the server had too many connections for some time before `ms`. A rolling restart fills each one briefly. */
export function wasOverfull(history: History, server: string, ms: number): boolean {
  const periods = spreads(history).flatMap(({ ms: from, overfull }, i, all) =>
    overfull === server ? [{ from, to: Math.min(all[i + 1]?.ms ?? ms, ms) }] : [],
  )
  return union(periods.filter(({ from, to }) => to > from)).some(
    ({ from, to }) => to - from >= STABLE_MS,
  )
}

/** Holds while all servers are in rotation, none has too large a share, and all runners are served. */
export function recovered(history: History): Timeline {
  const told = spreads(history).map(({ ms, overfull, total, evidence }, i, all) => {
    return { from: ms, to: all[i + 1]?.ms ?? Infinity, overfull, total, evidence }
  })
  // After a reload, the old HAProxy process keeps its connections, and the new one shows too few to judge.
  const even = told.filter(({ overfull, total }) => overfull === undefined && total > RUNNERS / 2)
  return allHold(
    timeline(even, history.gaps(`balancer/${BALANCER}`), told),
    ...SERVERS.map((server) => inRotation(history, BALANCER, server)),
    appUp(history, PROBE),
  )
}

/** The first period in `window` in which the fact held for long enough. */
export function stable(history: History, fact: Timeline, window: Interval): Finding<Interval> {
  return holdsFor(fact.holding, STABLE_MS, window, fact.gaps, history.pauses())
}

/** A server that the balancer does not use at `ms`. */
export function serverAway(history: History, ms: number): string | undefined {
  const changes = history.rotation(BALANCER, 'boot').filter((change) => change.ms <= ms)
  return SERVERS.find((name) => !changes.findLast(({ server }) => server === name)?.up)
}
