/**
 * Checks that no component still uses an old certificate. Files cannot show that, but the API servers can: each counts
 * its requests by how soon the client's certificate expires. The scheduler and the controller manager use the API
 * server on their own node.
 */
import { CONTROL_PLANES, READ_ONLY_AT_START } from '../../labs/certificates-expire/set-up.ts'
import {
  type GraderContext,
  type Run,
  type Verdict,
  agreed,
  and,
  componentFrozen,
  fail,
  listed,
  pass,
  unobservable,
} from '../../src/grading/index.ts'
import { READINGS_APART_MS } from './limits.ts'
import { isRenewed } from './renewed.ts'

const COMPONENTS = ['etcd', 'kube-apiserver', ...READ_ONLY_AT_START] as const
const EXPIRING =
  /^apiserver_client_certificate_expiration_seconds_bucket\{le="86400"\} (\S{1,30})$/m

/** The time at which every component was first seen to use its new certificate; null before that. */
export function finishedAt({ sightings }: GraderContext): number | null {
  return sightings.get('finished')?.to ?? null
}

export async function newCertificatesInUse(context: GraderContext): Promise<Verdict> {
  const done = pass('No API server is still receiving requests with an old certificate.')
  if (finishedAt(context) !== null) return done
  const blind = unobservable(context, ['processes'])
  if (blind) return blind
  const prepared = and(...CONTROL_PLANES.map((node) => renewedAndRestarted(context, node)))
  if (prepared.status !== 'pass') return prepared
  const nodes = await Promise.all(CONTROL_PLANES.map((node) => onlyNewRequests(context, node)))
  const verdict = nodes.find(({ code }) => code === 'old-certificate-in-use') ?? and(...nodes)
  if (verdict.status !== 'pass') return verdict
  context.sightings.set('finished', { from: context.now(), to: context.now() })
  return done
}

function renewedAndRestarted(context: GraderContext, node: string): Verdict {
  if (!isRenewed(context, node)) {
    return fail(
      'not-renewed',
      `The certificates on ${node} have not been renewed yet. Renew them first.`,
    )
  }
  const down = COMPONENTS.find((component) => !workingRun(context, node, component))
  if (down) {
    const message = `${down} on ${node} is not running. Wait for it, or find out why it does not start.`
    return fail('component-down', message)
  }
  const ready = context.history.readyMs ?? Infinity
  const old = READ_ONLY_AT_START.flatMap((each) => workingRun(context, node, each) ?? []).filter(
    ({ startMs }) => (startMs ?? -Infinity) < ready,
  )
  if (old.length === 0) return pass('')
  const [names, n] = [listed(old.map(({ component }) => component)), old.length]
  return fail(
    'not-restarted',
    `${names} on ${node} ${agreed(n, 'has', 'have')} not been restarted since the renewal. Restart ${agreed(n, 'it', 'them')}.`,
    old.flatMap(({ evidence }) => evidence),
  )
}

/** The present process of a component, unless it is frozen: a frozen client would pass because it sends nothing. */
function workingRun({ history }: GraderContext, node: string, component: string): Run | undefined {
  const isFrozen = componentFrozen(history, node, component).holding.at(-1)?.to === Infinity
  if (isFrozen) return undefined
  return history.processes({ node, component }).findLast(({ exitMs }) => exitMs === null)
}

/**
 * Reads the number of requests with an expiring certificate, and passes when two readings in a row are equal. Each
 * number is a sighting, which lasts from its first reading to its last one. A restart begins a new series.
 */
async function onlyNewRequests(context: GraderContext, node: string): Promise<Verdict> {
  const { sightings, query } = context
  const pids = COMPONENTS.map((component) => workingRun(context, node, component)?.pid)
  const series = `expiring/${node}/${pids.join()}/`
  const readings = () => [...sightings].flatMap(([key, at]) => (key.startsWith(series) ? [at] : []))
  const isSteady = () => readings().some(({ from, to }) => to - from >= READINGS_APART_MS)

  const asked = context.now()
  if (!isSteady() && asked - (readings().at(-1)?.to ?? -Infinity) >= READINGS_APART_MS) {
    const metrics = await query.getText(node, '/metrics')
    const count = metrics.ok ? EXPIRING.exec(metrics.value)?.[1] : undefined
    if (count === undefined) {
      return fail('component-down', `The API server on ${node} is not responding yet. Wait for it.`)
    }
    const from = sightings.get(series + count)?.from ?? context.now()
    sightings.set(series + count, { from, to: Math.max(from, asked) })
  }
  if (isSteady()) return pass('')
  return readings().length > 1
    ? fail(
        'old-certificate-in-use',
        `The API server on ${node} is still receiving requests with a certificate that expires tonight. Restart the scheduler and the controller manager there, and stop using the old kubeconfig.`,
      )
    : fail('still-counting', `The lab is counting the requests to ${node}. Wait a few seconds.`)
}
