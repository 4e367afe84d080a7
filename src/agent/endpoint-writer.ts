/** Creates objects for a lab's director, through the endpoint of the control plane. */
import { ENDPOINT, PORTS } from '../cluster/facts.ts'
import type { Director } from '../grading/index.ts'
import { createKubeClient, failureReason } from '../kube/index.ts'
import type { BootedCluster } from './boot/boot.ts'
import { LIMITS } from './limits.ts'

/** Returns a function that sends one POST with the recorder's credentials. Its connections end when `signal` aborts. */
export function endpointWriter(
  { cluster, credentials }: BootedCluster,
  signal: AbortSignal,
): Director['create'] {
  const client = createKubeClient({
    server: `https://${ENDPOINT.address}:${PORTS.api}`,
    ...cluster.reach(ENDPOINT.address, PORTS.api),
    ca: credentials.ca,
    ...credentials.recorder,
    timeoutMs: LIMITS.probeTimeoutMs,
  })
  signal.addEventListener('abort', () => void client.close(), { once: true })
  return async (path, body) => {
    try {
      const { status, text } = await client.raw('POST', path, { body, signal })
      if (status < 300) return { ok: true, value: JSON.parse(text) as unknown }
      return { ok: false, status, reason: 'http' }
    } catch (error) {
      return { ok: false, reason: failureReason(error) }
    }
  }
}
