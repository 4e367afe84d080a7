/** Adds kubeadm's ConfigMaps and roles to a cluster that the lab has set up. */
import { PORTS } from '../../cluster/facts.ts'
import type { AgentCredentials, ClusterSpec } from '../../cluster/index.ts'
import { kubeadmObjects } from '../../cluster/kubeadm/index.ts'
import { createKubeClient } from '../../kube/index.ts'
import { type Addon, withNeeded } from '../../wire/addons.ts'
import { applyObjects } from './addons/apply-objects.ts'

export interface Upload {
  readonly spec: ClusterSpec
  readonly addons: readonly Addon[]
  readonly credentials: AgentCredentials
  /** Address of an API server that is ready. */
  readonly server: string
}

/** These objects are not in the golden snapshot, because they depend on the lab and its CA. Throws `manifest-refused`. */
export async function uploadKubeadmObjects(
  { spec, addons, credentials: { ca, recorder }, server }: Upload,
  signal: AbortSignal,
): Promise<void> {
  await using client = createKubeClient({
    server: `https://${server}:${PORTS.api}`,
    ca,
    ...recorder,
  })
  await applyObjects(client, kubeadmObjects(spec, withNeeded(addons), ca), { signal })
}
