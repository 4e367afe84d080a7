/** What all checks of a cluster that the learner builds have in common. */
import {
  type Check,
  type GraderContext,
  type History,
  type Observed,
  type Verdict,
  clusterBeganMs,
  fail,
  requireObserved,
} from '../../src/grading/index.ts'

/**
 * Turns a `fail` into an error while the recorder cannot observe the machines. Gaps of the API or the balancer do not
 * count, because these are silent until the learner has started them.
 */
export const observed = (check: Check): Check => requireObserved(['processes'], check)

/** Runs `check` with the time at which the present cluster began, or fails if there is none. */
export function inCluster(
  { history }: GraderContext,
  check: (beganMs: number) => Verdict | Promise<Verdict>,
): Verdict | Promise<Verdict> {
  const beganMs = clusterBeganMs(history)
  if (beganMs !== null) return check(beganMs)
  return fail('no-cluster', 'There is no cluster yet. Create it with kubeadm init on cp-1.')
}

export function isRunning(history: History, node: string, component: string): boolean {
  return history.processes({ node, component }).some(({ exitMs }) => exitMs === null)
}

/** The Ready condition of a Node; undefined if the cluster has no such Node. */
export function readinessOf(history: History, node: string): string | undefined {
  const ready = history.nodes(node).at(-1)?.ready
  return ready === 'absent' ? undefined : ready
}

const keyOf = (node: string, address: string): string => `${node} reached ${address}`

/** When `hasReached` first succeeded, in ms; `Infinity` before that. */
export function reachedAt({ sightings }: GraderContext, node: string, address: string): number {
  return sightings.get(keyOf(node, address))?.to ?? Infinity
}

/** Whether `node` has been able to connect to `address`. A success is remembered, because each attempt starts a process. */
export async function hasReached(
  { query, sightings, now }: GraderContext,
  node: string,
  address: string,
): Promise<Observed<boolean>> {
  const key = keyOf(node, address)
  if (sightings.has(key)) return { ok: true, value: true }
  const from = now()
  const ran = await query.exec(node, [
    'socat',
    '-u',
    '/dev/null',
    `TCP:${address},connect-timeout=1`,
  ])
  if (!ran.ok) return ran
  if (ran.value.exitCode === 0) sightings.set(key, { from, to: now() })
  return { ok: true, value: sightings.has(key) }
}
