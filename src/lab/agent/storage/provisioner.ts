/** Creates a folder and a PersistentVolume for a claim, and deletes both when the volume is released. */
import { hash } from 'node:crypto'
import { HalabError, errorBody } from '../../../lib/errors.ts'
import { isKubeApiError, KubeNetworkError, listAndWatch } from '../../../lib/kube-client/index.ts'
import type {
  KubeClaim,
  KubeClient,
  KubeNode,
  KubePersistentVolume,
  KubeStorageClass,
} from '../../../lib/kube-client/index.ts'
import { hasKubelet } from '../../blueprint/layout.ts'
import { PROVISIONER, VOLUMES_FOLDER } from '../../blueprint/storage.ts'
import type { Cluster, Node } from '../../engines/types.ts'
import { holdFolder, makeFolder, removeFrom } from '../../node/node-files.ts'
import { anyServer, type ApiServers } from '../any-server.ts'
import { type OwnEvent, writeOwnEvent } from '../own-event.ts'
import { STORAGE_LIMITS } from './limits.ts'
import {
  claimRefusal,
  folderOf,
  isToBeDeleted,
  SELECTED_NODE,
  volumeFor,
  WANTED_PROVISIONER,
} from './local-volume.ts'
import { workQueue } from './work-queue.ts'

const VOLUMES = '/api/v1/persistentvolumes'
const CLASSES = '/apis/storage.k8s.io/v1/storageclasses'

interface Context {
  readonly client: KubeClient
  readonly nodes: Cluster['nodes']
}
type Report = (type: OwnEvent['type'], reason: string, message: string) => Promise<void>

/**
 * Deletes released volumes until `signal` aborts. Returns the function that serves a claim, which throws if it should be
 * called again later.
 */
export function startProvisioner(api: ApiServers, nodes: Cluster['nodes'], signal: AbortSignal) {
  const [ofVolumes, ofRequests] = [anyServer(api), anyServer(api)]
  if (!ofVolumes || !ofRequests) return undefined
  const context = { client: ofRequests.client, nodes }
  const reportOn = reports(context.client)
  const volumes = workQueue<KubePersistentVolume>(async (volume) => {
    const report = reportOn('PersistentVolume', volume)
    await reclaim(context, volume, report).catch(reportedAs('VolumeFailedDelete', report))
  }, signal)
  void listAndWatch(ofVolumes.client, VOLUMES, volumes, signal, { onLost: ofVolumes.onLost })
  return async (claim: KubeClaim): Promise<void> => {
    const report = reportOn('PersistentVolumeClaim', claim)
    await provision(context, claim, report).catch(reportedAs('ProvisioningFailed', report))
  }
}

async function provision(context: Context, claim: KubeClaim, report: Report): Promise<void> {
  const { client } = context
  const { annotations = {}, deletionTimestamp } = claim.metadata ?? {}
  const wanted = annotations[WANTED_PROVISIONER]
  if (wanted === undefined || claim.spec?.volumeName || deletionTimestamp) return
  if (wanted !== PROVISIONER) {
    const message = `This lab does not run the provisioner ${wanted}, so the claim stays Pending. Use a StorageClass with the provisioner ${PROVISIONER}, or create a local PersistentVolume`
    return report('Warning', 'NoProvisioner', message)
  }
  const className = encodeURIComponent(claim.spec?.storageClassName ?? '')
  const storageClass = await client.get<KubeStorageClass>(`${CLASSES}/${className}`)
  const why = claimRefusal(claim, storageClass)
  if (why !== null) return report('Warning', 'ProvisioningFailed', why)
  const selected = annotations[SELECTED_NODE]
  if (!selected) return
  const node = await client.get<KubeNode>(nodePath(selected))
  const volume = volumeFor(claim, storageClass, node)
  const folder = folderOf(volume)
  if (folder === null) return report('Warning', 'ProvisioningFailed', 'The claim has no valid name')
  makeFolder(machineOf(context, node), `${VOLUMES_FOLDER}/${folder}`)
  // A conflict means that an earlier attempt has created the volume.
  await client.create(VOLUMES, volume).catch(unless(409))
  const message = `Created the volume ${volume.metadata?.name} as a folder in ${VOLUMES_FOLDER} on ${selected}. Its size is not limited`
  await report('Normal', 'ProvisioningSucceeded', message)
}

async function reclaim(
  context: Context,
  seen: KubePersistentVolume,
  report: Report,
): Promise<void> {
  if (!isToBeDeleted(seen)) return
  const { client } = context
  const path = `${VOLUMES}/${encodeURIComponent(seen.metadata?.name ?? '')}`
  // The watch may be behind, and the learner may just have changed the policy to Retain.
  const volume = await client.get<KubePersistentVolume>(path).catch(unless(404))
  if (!volume || !isToBeDeleted(volume)) return
  const folder = folderOf(volume)
  const selected = volume.metadata?.annotations?.[SELECTED_NODE]
  if (folder === null || !selected) {
    const message = `The provisioner did not create this volume, and deletes only its own folders in ${VOLUMES_FOLDER}. Delete the files and the PersistentVolume yourself`
    return report('Warning', 'VolumeFailedDelete', message)
  }
  // A machine whose Node was deleted has left the cluster, and keeps its files.
  const node = await client.get<KubeNode>(nodePath(selected)).catch(unless(404))
  if (node) {
    const machine = machineOf(context, node)
    // The learner may have deleted this folder.
    makeFolder(machine, VOLUMES_FOLDER)
    using all = holdFolder(machine, VOLUMES_FOLDER)
    await removeFrom(all, folder)
  }
  await client.delete(path, { preconditions: { uid: volume.metadata?.uid } }).catch(unless(404))
}

/**
 * Finds a Node's machine by its address, because a kubelet can register under any name. The agent could reach the files of
 * a lost node, but a real provisioner could not. Throws `volume-failed`.
 */
function machineOf({ nodes }: Context, { metadata, status }: KubeNode): Node {
  const machine = [...nodes.values()]
    .filter(hasKubelet)
    .find(({ address }) => status?.addresses?.some((each) => each.address === address))
  const isReady = status?.conditions?.some(
    (each) => each.type === 'Ready' && each.status === 'True',
  )
  if (machine?.power === 'on' && isReady) return machine
  const message = machine
    ? `The node ${metadata?.name} does not answer. The provisioner tries again until the node is back`
    : `The Node ${metadata?.name} is not a machine of this lab, so it has no folder for a volume`
  throw new HalabError('volume-failed', message)
}

/** Returns a function that makes the `Report` for an object. Equal reports become one Event. */
function reports(client: KubeClient) {
  const written = new Set<string>()
  return (kind: string, { metadata = {} }: KubeClaim | KubePersistentVolume): Report => {
    const { name = '', namespace, uid = '' } = metadata
    const about = { apiVersion: 'v1', kind, name, uid, ...(namespace && { namespace }) }
    return async (type, reason, text) => {
      const message = text.slice(0, STORAGE_LIMITS.messageChars)
      const id = `${reason.toLowerCase()}.${hash('sha1', uid + message)}`
      if (written.has(id)) return
      if (await writeOwnEvent(client, { name: id, about, type, reason, message })) written.add(id)
    }
  }
}

/** Reports an error and throws it again. A lost connection is not reported, because the next API server takes over. */
const reportedAs = (reason: string, report: Report) => async (error: unknown) => {
  if (!(error instanceof KubeNetworkError))
    await report('Warning', reason, errorBody(error).message)
  throw error
}

const unless = (status: number) => (error: unknown) => {
  if (!isKubeApiError(error, status)) throw error
  return undefined
}

const nodePath = (name: string): string => `/api/v1/nodes/${encodeURIComponent(name)}`
