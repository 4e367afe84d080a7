/** The rules of the test in which each control plane machine loses its power. The director and the grader share them. */
import {
  type Finding,
  type History,
  type Interval,
  complement,
  holdsFor,
  inRotation,
  intersection,
  nodePower,
  writesUp,
} from '../../../src/grading/index.ts'
import { STEADY_MS } from './limits.ts'

export const CONTROL_PLANES = ['cp-1', 'cp-2', 'cp-3'] as const
export const BALANCER = 'lb-1'

/** The machine that has the etcd member with the same number as this control plane node. */
export function memberOf(history: History, node: string): string {
  const isExternal = history.machines().some(({ role }) => role === 'etcd')
  return isExternal ? node.replace('cp', 'etcd') : node
}

/** The machines that lose their power together: a control plane node, and an etcd host if there are such hosts. */
export const machinesOf = (history: History, node: string): string[] => [
  ...new Set([node, memberOf(history, node)]),
]

/**
 * The first time in `window` in which all writes succeeded for long enough while the node was off. `balanced` also
 * demands that the balancer had taken the node out of rotation: otherwise the recorder may only have been lucky with
 * its connection.
 */
export function steadyWithout(
  history: History,
  node: string,
  window: Interval,
  demand: 'writes' | 'balanced',
): Finding<Interval> {
  const facts = [
    writesUp(history).holding,
    complement(nodePower(history, node).holding, window),
    ...(demand === 'balanced'
      ? [complement(inRotation(history, BALANCER, node).holding, window)]
      : []),
  ]
  return holdsFor(intersection(facts), STEADY_MS, window, history.gaps('api/lb/write'))
}

/** Whether the latest probe, which must have been answered after `sinceMs`, found the node's API server ready. */
export function isServing(history: History, node: string, sinceMs: number): boolean {
  return isWell(history.api(node, 'readyz', 'boot').at(-1), sinceMs)
}

/** The same for an etcd member, which must have a vote. */
export function isVoting(history: History, member: string, sinceMs: number): boolean {
  const last = history.etcd(member, 'boot').at(-1)
  return isWell(last, sinceMs) && !last?.learner
}

export function isWritable(history: History, sinceMs: number): boolean {
  return isWell(history.api('lb', 'write', 'boot').at(-1), sinceMs)
}

const isWell = (last: { ok: boolean; to: number } | undefined, sinceMs: number): boolean =>
  last !== undefined && last.ok && last.to >= sinceMs
