/** Checks the learner's HAProxy, which must be ready for all three API servers before any of them exists. */
import { BALANCER, CONTROL_PLANES } from '../../labs/shared/built-cluster/drill-rules.ts'
import {
  type GraderContext,
  type Verdict,
  fail,
  listed,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { hasReached, isRunning, reachedAt } from './looks.ts'

const ENDPOINT = 'lb:6443'
/** After a first connection, the recorder sees within this time which backend the frontend uses, in ms. */
const SETTLED_MS = 3_000

export async function balancerForwards(context: GraderContext): Promise<Verdict> {
  const { history } = context
  if (!isRunning(history, BALANCER, 'haproxy'))
    return fail('not-running', 'HAProxy is not running on lb-1. Configure and start it.')
  const latest = new Map(history.rotation(BALANCER).map((change) => [change.server, change]))
  const servers = [...latest.values()].filter(({ removed }) => !removed)
  const evidence = servers.flatMap((each) => each.evidence)
  const missing = CONTROL_PLANES.filter((node) => !servers.some(({ server }) => server === node))
  if (missing.length > 0) {
    const message = `The HAProxy backend has no server line for ${listed(missing)}. Add all three nodes and reload HAProxy.`
    return fail('servers-missing', message, evidence)
  }
  const unchecked = servers.filter(({ check }) => check === 'none').map(({ server }) => server)
  if (unchecked.length > 0) {
    const message = `HAProxy has no health check for ${listed(unchecked)}, so it would send clients to a dead node. Add health checks.`
    return fail('no-health-checks', message, evidence)
  }
  const reached = await hasReached(context, 'workstation', ENDPOINT)
  if (!reached.ok) return unanswered(reached)
  if (!reached.value)
    return fail(
      'not-listening',
      'HAProxy is running, but lb:6443 refuses connections. Bind its frontend to port 6443.',
    )
  return context.now() - reachedAt(context, 'workstation', ENDPOINT) < SETTLED_MS
    ? fail(
        'settling',
        'HAProxy is listening on lb:6443. Wait while the lab checks which backend it uses.',
      )
    : pass('HAProxy is listening on lb:6443 and health-checks all three nodes.', evidence)
}
