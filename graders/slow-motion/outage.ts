/** Judges the way out of the outage: writes are fast again, and afterwards the cluster lacks nothing. */
import {
  REPAIRED,
  hasHeld,
  slowness,
  whatIsMissing,
  writesFast,
} from '../../labs/slow-motion/health.ts'
import { RESTART_MS, STABLE_MS } from '../../labs/slow-motion/limits.ts'
import {
  type GraderContext,
  type History,
  type Verdict,
  fail,
  pass,
} from '../../src/grading/index.ts'

export function outageEnded({ history, now }: GraderContext): Verdict {
  const readyMs = history.readyMs ?? Infinity
  const fast = writesFast(history)
  const evidence = fast.evidence({ from: now() - STABLE_MS, to: now() })
  if (now() - STABLE_MS < readyMs || !hasHeld(fast, STABLE_MS, now())) {
    const goal = `Writes must be fast for ${STABLE_MS / 1000} s at every API server in rotation.`
    const seen = slowness(history, now())
    return fail('writes-slow', seen ? `In the last few seconds, ${seen}. ${goal}` : goal, evidence)
  }
  if (hasRestarted(history, Math.max(readyMs, now() - RESTART_MS))) {
    return fail(
      'just-restarted',
      `Writes are fast, but a control plane component has just stopped or started. Writes must still be fast ${RESTART_MS / 1000} s later.`,
    )
  }
  return pass('Writes through the load balancer are fast again.', evidence)
}

/** Whether a server may be about to return to the rotation. One without a member beside it may restart for ever. */
function hasRestarted(history: History, sinceMs: number): boolean {
  return history
    .processes({ component: 'etcd' })
    .filter(({ exitMs }) => exitMs === null)
    .flatMap((member) => [
      member,
      ...history.processes({ node: member.node, component: 'kube-apiserver' }),
    ])
    .some(({ startMs, exitMs }) => (exitMs ?? startMs ?? 0) > sinceMs)
}

/** The verdict until the lab has replaced the disk; then null. */
function incidentLasts({ history }: GraderContext): Verdict | null {
  if (history.notes(REPAIRED).length > 0) return null
  return fail(
    'incident-lasts',
    'The fault is still there. Name it, and the lab will fix it for you.',
  )
}

export async function clusterComplete(context: GraderContext): Promise<Verdict> {
  return (
    incidentLasts(context) ??
    (await whatIsMissing(context)) ??
    pass(
      'Three members are voting and syncing their writes, three API servers are in rotation, and no order is lost.',
    )
  )
}
