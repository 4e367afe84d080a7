/** Finds the folder of a PersistentVolumeClaim. Claim and volume are read once for each Pod, so no watch is needed. */
import { posix } from 'node:path'
import { HalabError } from '../../../lib/errors.ts'
import type {
  KubeClaim,
  KubeClient,
  KubeNode,
  KubePersistentVolume,
} from '../../../lib/kube-client/index.ts'
import { SPARE_FOLDERS } from '../../blueprint/facts.ts'
import { unlessForbidden } from '../environment/api-objects.ts'
import type { HostPath } from './host-path.ts'
import { allowsNode } from './node-affinity.ts'

/** Returns the path on this node that the claim is bound to. Throws HalabError `volume-failed`, and the client's errors. */
export type ClaimPaths = (namespace: string, claimName: string) => Promise<HostPath>

/** Any other folder would be lost with the node's power. /run and /tmp are lost, too, but so they are on many real nodes. */
const FOLDERS = ['/var', ...SPARE_FOLDERS, '/etc', '/home', '/root', '/run', '/tmp']

export function claimPaths(
  client: Pick<KubeClient, 'get'>,
  nodeName: string,
  signal: AbortSignal,
): ClaimPaths {
  const get = <T>(collection: string, name: string): Promise<T> =>
    unlessForbidden(() => client.get(`/api/v1/${collection}/${encodeURIComponent(name)}`), signal)

  return async (namespace, claimName) => {
    const claim = await get<KubeClaim>(`namespaces/${namespace}/persistentvolumeclaims`, claimName)
    const name = claim.spec?.volumeName
    if (!name || claim.status?.phase !== 'Bound')
      throw failed(`error processing PVC ${namespace}/${claimName}: PVC is not bound`)
    const { spec = {} } = await get<KubePersistentVolume>('persistentvolumes', name)
    if (spec.claimRef?.uid !== claim.metadata?.uid)
      throw failed(`PersistentVolume ${name} is not bound to the claim ${claimName}`)
    // The scheduler has checked this, unless the Pod names its node itself.
    const required = spec.nodeAffinity?.required
    if (required && !allowsNode(required, await get<KubeNode>('nodes', nodeName)))
      throw failed(`the node affinity of PersistentVolume ${name} does not match ${nodeName}`)
    return pathOf(name, spec)
  }
}

function pathOf(name: string, spec: NonNullable<KubePersistentVolume['spec']>): HostPath {
  // Unlike a hostPath, a local volume is never created.
  const source = spec.local ? { path: spec.local.path, type: 'Directory' } : spec.hostPath
  if (!source)
    throw failed(
      `PersistentVolume ${name} is neither local nor a hostPath, and nodes of a lab can mount no other kind`,
    )
  if (spec.volumeMode === 'Block')
    throw failed(`PersistentVolume ${name} is a block device, and nodes of a lab have none`)
  const path = posix.normalize(source.path)
  if (!FOLDERS.some((folder) => `${path}/`.startsWith(`${folder}/`)))
    throw failed(
      `the path of PersistentVolume ${name} is not on a disk of this node. Use a path in ${FOLDERS.join(', ')}`,
    )
  return { ...source, path }
}

const failed = (message: string) => new HalabError('volume-failed', message)
