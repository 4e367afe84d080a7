/** Conditions that the boot waits for. Each check returns immediately. */
import { request } from 'node:http'
import { Agent, request as requestTls } from 'node:https'
import { connect } from 'node:net'
import { errorBody, HalabError } from '../../../lib/errors.ts'
import { poll } from '../../../lib/polling.ts'
import type { Cluster, Node } from '../../engines/types.ts'
import { PORTS } from '../../blueprint/facts.ts'
import type { AgentCredentials } from '../../blueprint/index.ts'
import { LIMITS } from '../limits.ts'

export interface Waiting {
  readonly signal: AbortSignal
  readonly timeoutMs?: number
  readonly everyMs?: number
}

/**
 * Polls until the condition is true. Throws `boot-timeout` with the name of the condition, or the signal's reason if
 * `signal` aborts.
 */
export async function until(
  what: string,
  condition: () => Promise<boolean>,
  waiting: Waiting,
): Promise<void> {
  const { signal, timeoutMs = LIMITS.bootTimeoutMs, everyMs = LIMITS.bootPollMs } = waiting
  let reason = ''
  const holds = () => {
    // Keep only the reason from the last attempt, because an earlier one may be outdated.
    reason = ''
    return condition().catch((error: unknown) => {
      reason = `: ${errorBody(error).message}`
      return false
    })
  }
  if (await poll(holds, Boolean, { everyMs, timeoutMs, signal })) return
  throw new HalabError(
    'boot-timeout',
    `timed out after ${Math.round(timeoutMs / 1000)} s waiting for ${what}${reason}`,
    {
      hint: 'the machine may be short of memory or CPU; `halab doctor` checks that',
    },
  )
}

/**
 * True if the node's etcd member is part of a quorum. Only then does the member's health endpoint return 200. The
 * endpoint is on the node's loopback interface.
 */
export const etcdReady = (node: Node) => answers(node, 'http', PORTS.etcdMetrics, '/readyz')
export const controllerManagerHealthy = (node: Node) =>
  answers(node, 'https', PORTS.controllerManager, '/healthz')
/** True if kube-proxy on the node has written its first rules. Only then does its health endpoint return 200. */
export const kubeProxySynced = (node: Node) =>
  answers(node, 'http', PORTS.kubeProxyHealth, '/healthz')
export const schedulerHealthy = (node: Node) => answers(node, 'https', PORTS.scheduler, '/healthz')

/** Whether the node can connect to this address. For a ClusterIP, this also tests the node's rules for Services. */
export async function reaches(node: Node, host: string, port: number): Promise<boolean> {
  const argv = ['socat', '-u', '/dev/null', `TCP:${host}:${port},connect-timeout=1`]
  return (await node.exec(argv, { timeoutMs: LIMITS.probeTimeoutMs })).exitCode === 0
}

async function answers(
  node: Node,
  scheme: 'http' | 'https',
  port: number,
  path: string,
): Promise<boolean> {
  const socketPath = await node.relay({ host: '127.0.0.1', port })
  return (await status(scheme, { socketPath, path })) === 200
}

type Reachable = Pick<Cluster, 'reach'>

const apiServer = (cluster: Reachable, host: string) => ({
  host,
  port: PORTS.api,
  ...cluster.reach(host, PORTS.api),
})

/** Whether an API server has opened its port, which it does long before it answers requests. */
export function hasOpenPort(cluster: Reachable, address: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ ...apiServer(cluster, address), timeout: LIMITS.probeTimeoutMs })
    const answer = (open: boolean) => {
      socket.destroy()
      resolve(open)
    }
    socket.once('connect', () => answer(true))
    socket.once('error', () => answer(false))
    socket.once('timeout', () => answer(false))
  })
}

/** Whether an API server answers requests, with any status. */
export async function serves(cluster: Reachable, address: string): Promise<boolean> {
  return (await status('https', { ...apiServer(cluster, address), path: '/livez' })) !== undefined
}
export async function readyz(cluster: Reachable, address: string): Promise<boolean> {
  return (await status('https', { ...apiServer(cluster, address), path: '/readyz' })) === 200
}

/** True if the API server is ready, except for the hooks that every API server finishes last. */
export async function almostReady(
  cluster: Reachable,
  address: string,
  { ca, recorder }: Pick<AgentCredentials, 'ca' | 'recorder'>,
): Promise<boolean> {
  const { text } = await ask('https', {
    ...apiServer(cluster, address),
    path: '/readyz?verbose',
    ca,
    ...recorder,
  })
  if (text === undefined || !text.includes('[+]ping')) return false
  const pending = [...text.matchAll(/^\[-\](\S+)/gm)].map(([, name]) => name)
  return pending.every((name) => LAST_HOOKS.has(name ?? ''))
}

const LAST_HOOKS = new Set([
  'poststarthook/rbac/bootstrap-roles',
  'poststarthook/scheduling/bootstrap-system-priority-classes',
  'poststarthook/priority-and-fairness-config-producer',
  'poststarthook/bootstrap-controller',
  'poststarthook/apiservice-registration-controller',
  'poststarthook/apiservice-discovery-controller',
  'poststarthook/start-service-ip-repair-controllers',
])

/**
 * Keeps connections open between requests. API servers are polled constantly while they start, so this saves twenty TLS
 * handshakes per second.
 */
const asked = new Agent({ keepAlive: true, maxSockets: 2, timeout: 2 * LIMITS.probeTimeoutMs })

type Target = {
  readonly path: string
  readonly ca?: string
  readonly cert?: string
  readonly key?: string
  readonly socketPath?: string
} & ({ readonly socketPath: string } | { readonly host: string; readonly port: number })

async function status(scheme: 'http' | 'https', target: Target): Promise<number | undefined> {
  return (await ask(scheme, target)).status
}

/** Sends a request. Both fields of the result are undefined if there was no complete answer. */
function ask(
  scheme: 'http' | 'https',
  target: Target,
): Promise<{ status?: number; text?: string }> {
  const send = scheme === 'http' ? request : requestTls
  return new Promise((resolve) => {
    const outgoing = send(
      {
        ...target,
        agent: 'host' in target && scheme === 'https' ? asked : false,
        rejectUnauthorized: false,
        timeout: LIMITS.probeTimeoutMs,
      },
      (response) => {
        let text = ''
        response.setEncoding('utf8')
        response.on('data', (chunk: string) => (text += chunk))
        response.on('end', () => {
          resolve({
            text,
            ...(response.statusCode !== undefined && { status: response.statusCode }),
          })
        })
      },
    )
    outgoing.on('timeout', () => outgoing.destroy())
    outgoing.on('error', () => resolve({}))
    outgoing.on('close', () => resolve({}))
    outgoing.end()
  })
}
