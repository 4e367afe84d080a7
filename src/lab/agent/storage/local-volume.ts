/** Which claims the provisioner can serve, the PersistentVolume that it makes for one, and which folder it may delete. */
import type {
  KubeClaim,
  KubeNode,
  KubePersistentVolume,
  KubeStorageClass,
} from '../../../lib/kube-client/index.ts'
import { PROVISIONER, VOLUMES_FOLDER } from '../../blueprint/storage.ts'
import { STORAGE_LIMITS } from './limits.ts'

/** The controller manager sets this on a claim for which it has found no volume. */
export const WANTED_PROVISIONER = 'volume.kubernetes.io/storage-provisioner'
/** The scheduler sets this on a claim. The provisioner copies it to the volume, to find the folder again. */
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node'
/** The controller manager leaves the deletion of a volume to the provisioner that is named here. */
const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by'
const HOSTNAME = 'kubernetes.io/hostname'

/** Says why a folder on one node cannot serve the claim, and what to do. Null if it can. */
export function claimRefusal({ spec }: KubeClaim, storageClass: KubeStorageClass): string | null {
  if (storageClass.volumeBindingMode !== 'WaitForFirstConsumer')
    return 'A volume is a folder on one node, so the scheduler must choose the node first. Use a StorageClass with volumeBindingMode WaitForFirstConsumer'
  if (spec?.volumeMode === 'Block')
    return 'The nodes of a lab have no block devices. Use the volumeMode Filesystem'
  const shared = spec?.accessModes?.find((mode) => !mode.startsWith('ReadWriteOnce'))
  if (shared)
    return `A volume is a folder on one node, so it cannot be ${shared}. Use ReadWriteOnce or ReadWriteOncePod`
  if (spec?.selector)
    return 'No existing PersistentVolume fits this claim, and a new one would not match its selector. Create the volume, or remove the selector'
  if (spec?.dataSource ?? spec?.dataSourceRef)
    return 'This lab cannot copy data into a new volume. Remove dataSource and dataSourceRef'
  return null
}

export function volumeFor(
  { metadata = {}, spec = {} }: KubeClaim,
  storageClass: KubeStorageClass,
  node: KubeNode,
): KubePersistentVolume {
  const { name = '', namespace = '', uid = '' } = metadata
  const nodeName = node.metadata?.name ?? ''
  const folder = `pvc-${uid}_${namespace}_${name}`.slice(0, STORAGE_LIMITS.folderNameChars)
  const values = [node.metadata?.labels?.[HOSTNAME] ?? nodeName]
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: `pvc-${uid}`,
      annotations: { [PROVISIONED_BY]: PROVISIONER, [SELECTED_NODE]: nodeName },
    },
    spec: {
      accessModes: spec.accessModes ?? [],
      capacity: spec.resources?.requests ?? {},
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name, namespace, uid },
      storageClassName: storageClass.metadata?.name ?? '',
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      hostPath: { path: `${VOLUMES_FOLDER}/${folder}`, type: 'DirectoryOrCreate' },
      nodeAffinity: {
        required: {
          nodeSelectorTerms: [{ matchExpressions: [{ key: HOSTNAME, operator: 'In', values }] }],
        },
      },
    },
  }
}

export function isToBeDeleted({ metadata, spec, status }: KubePersistentVolume): boolean {
  return (
    metadata?.annotations?.[PROVISIONED_BY] === PROVISIONER &&
    status?.phase === 'Released' &&
    spec?.persistentVolumeReclaimPolicy === 'Delete'
  )
}

/**
 * Returns the name of the volume's entry in `VOLUMES_FOLDER`. Null unless the path is one that `volumeFor` makes for a
 * volume of this name: a learner can write any path, and any annotation, into a PersistentVolume.
 */
export function folderOf({ metadata, spec }: KubePersistentVolume): string | null {
  const path = spec?.hostPath?.path ?? ''
  const folder = path.slice(VOLUMES_FOLDER.length + 1)
  const isOwn = path.startsWith(`${VOLUMES_FOLDER}/${metadata?.name}_`)
  return isOwn && /^pvc-[\w.-]+$/.test(folder) ? folder : null
}
