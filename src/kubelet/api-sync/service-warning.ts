/** Tells the author of a new Service that the lab lacks the programs that make Services work. */
import type { KubeClient, KubeEvent, KubeService } from '../../kube/index.ts'
import type { Addon } from '../../wire/addons.ts'

const NO_PROXY = {
  reason: 'NoKubeProxy',
  message:
    "This lab has no kube-proxy and no cluster DNS, so the Service's address, node port and name do not work. Use a Pod's address or kubectl port-forward, or the lab node-loss, which has both",
}
const NO_DNS = {
  reason: 'NoClusterDNS',
  message:
    "This lab has no cluster DNS, so the Service's name does not work. Use its address, or the lab node-loss, which has DNS",
}

/**
 * Writes an Event about a Service if `addons`, which are all addons of the lab, are not enough for it. Several kubelets
 * may call this: the Event's name comes from the Service, so the API keeps only the first one.
 */
export async function warnOfService(
  client: Pick<KubeClient, 'create'>,
  addons: readonly Addon[],
  { metadata = {} }: KubeService,
): Promise<void> {
  const { name = '', namespace = 'default', uid = '' } = metadata
  if (addons.includes('dns') || (name === 'kubernetes' && namespace === 'default')) return
  const now = `${new Date().toISOString().slice(0, 19)}Z`
  const event: KubeEvent = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: `${name}.${uid}`, namespace },
    involvedObject: { apiVersion: 'v1', kind: 'Service', name, namespace, uid },
    type: 'Warning',
    ...(addons.includes('kube-proxy') ? NO_DNS : NO_PROXY),
    source: { component: 'halab' },
    firstTimestamp: now,
    lastTimestamp: now,
    count: 1,
  }
  // Like all Events, this one is dropped if it cannot be written.
  await client.create(`/api/v1/namespaces/${namespace}/events`, event).catch(() => undefined)
}
