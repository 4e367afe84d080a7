/**
 * The provisioner of local PersistentVolumes. It only creates and deletes volumes: the cluster's own scheduler chooses
 * the node, and its controller manager binds and releases them. A lab without claims pays for one watch.
 */
import { type KubeClaim, listAndWatch } from '../../../lib/kube-client/index.ts'
import type { Cluster } from '../../engines/types.ts'
import { anyServer, type ApiServers } from '../any-server.ts'
import { workQueue } from './work-queue.ts'

/** Returns a function that serves claims until its `signal` aborts. Call that function again after each pause. */
export function storageOf(nodes: Cluster['nodes']) {
  /** This outlasts a pause, because the volume of a deleted claim may still wait for its node. */
  let hadClaims = false

  return (api: ApiServers, signal: AbortSignal): void => {
    const ofClaims = anyServer(api)
    if (!ofClaims) return
    const start = async () => {
      hadClaims = true
      const { startProvisioner } = await import('./provisioner.ts')
      return startProvisioner(api, nodes, signal)
    }
    let started = hadClaims ? start() : undefined
    const claims = workQueue<KubeClaim>(async (claim) => {
      const provision = await (started ??= start())
      await provision?.(claim)
    }, signal)
    const { client, onLost } = ofClaims
    void listAndWatch(client, '/api/v1/persistentvolumeclaims', claims, signal, { onLost })
  }
}
