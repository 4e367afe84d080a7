/** Volumes of Pods: their content, their place on the node, and their mounts in containers. */
import { readdir } from 'node:fs/promises'
import type { Node } from '../../engines/types.ts'
import { HalabError, errorBody } from '../../../lib/errors.ts'
import type { KubePod, KubeVolume, KubeVolumeProjection } from '../../../lib/kube-client/index.ts'
import { metadataValue, resourceValue, type Allocatable } from '../environment/downward.ts'
import { holdFolder, makeFolder, removeFrom } from '../../node/node-files.ts'
import { type ApiObjects, notFound } from '../environment/api-objects.ts'
import { writeAtomically } from './atomic-folder.ts'
import type { ClaimPaths } from './claims.ts'
import {
  DEFAULT_MODE,
  EMPTY,
  type KeySelection,
  type Payload,
  checkedPath,
  configMapPayload,
  secretPayload,
} from './payload.ts'
import { type HostPath, prepareHostPath } from './host-path.ts'
import { volumePath } from './place.ts'
import type { Tokens } from './tokens.ts'

export { createApiObjects } from '../environment/api-objects.ts'
export type { ApiObjects } from '../environment/api-objects.ts'
export { claimPaths } from './claims.ts'
export { containerMounts } from './mounts.ts'
export { withIptablesMode } from './proxy-fallback.ts'
export { unmountedFlags } from './unmounted.ts'
export { createTokens } from './tokens.ts'

export interface Volumes {
  /**
   * Creates or updates a Pod's volumes. If a volume fails, the other volumes are still set up. Then this throws
   * HalabError `mount-failed`, worded like the real kubelet's FailedMount Event.
   */
  prepare(pod: KubePod): Promise<void>
  /** Returns the Pod with a `hostPath` in the volume of each claim that `prepare` has found. */
  withClaims(pod: KubePod): KubePod
  /** Deletes the files that a Pod leaves on the node. The files of its claims stay. */
  remove(podUid: string): Promise<void>
  /**
   * Deletes the files of all Pods that are not in `podUids`. Such Pods may have ended while their node was powered off.
   */
  removeOrphans(podUids: ReadonlySet<string>): Promise<void>
}

export interface VolumesContext {
  readonly node: Node
  readonly objects: ApiObjects
  readonly tokens: Tokens
  readonly claims: ClaimPaths
  readonly allocatable: Allocatable
}

const PODS = '/var/lib/kubelet/pods'

export function createVolumes(context: VolumesContext): Volumes {
  const { node, tokens } = context
  /**
   * The content that was last written to each volume, by the volume's path. A volume that has not changed is not
   * written again.
   */
  const written = new Map<string, string>()
  /**
   * The paths of hostPath volumes and claims, by `keyOf`. Each is checked only once, because later changes to the path on
   * the node are not the kubelet's concern.
   */
  const checked = new Map<string, HostPath>()

  async function prepareOne(pod: KubePod, volume: KubeVolume): Promise<void> {
    if (checked.has(keyOf(pod, volume))) return
    const claim = volume.persistentVolumeClaim?.claimName
    const hostPath =
      claim === undefined
        ? volume.hostPath
        : await context.claims(pod.metadata?.namespace ?? '', claim)
    if (hostPath) {
      await prepareHostPath(node, hostPath)
      checked.set(keyOf(pod, volume), hostPath)
      return
    }
    const path = volumePath(pod, volume)
    if (path === null) throw unavailable(`volumes of the kind ${kindOf(volume)}`)
    if (volume.emptyDir) {
      makeFolder(node, path)
      return
    }
    const payload = await payloadOf(context, pod, volume)
    const print = fingerprint(payload)
    if (written.get(path) === print) return
    await writeAtomically(node, path, payload)
    written.set(path, print)
  }

  /** Opens the folder of all Pods. Null if there has been no Pod yet, or if the folder was deleted. */
  function holdPods() {
    try {
      return holdFolder(node, PODS)
    } catch {
      return null
    }
  }

  async function remove(podUid: string): Promise<void> {
    tokens.forget(podUid)
    const folder = `${PODS}/${podUid}`
    for (const known of [written, checked])
      for (const path of known.keys()) if (path.startsWith(`${folder}/`)) known.delete(path)
    using pods = holdPods()
    if (pods) await removeFrom(pods, podUid)
  }

  return {
    async prepare(pod) {
      const attempt = (volume: KubeVolume) =>
        prepareOne(pod, volume).then(
          () => undefined,
          (error: unknown) => mountFailed(volume, error),
        )
      // The volumes are set up in parallel, because each of them may have to wait for its content from a busy API
      // server. Only hostPath volumes are set up in order: one of them may create the folder in which the next one
      // expects a file.
      let onHost: Promise<HalabError | undefined> = Promise.resolve(undefined)
      const failures = await Promise.all(
        (pod.spec?.volumes ?? []).map((volume) => {
          if (!volume.hostPath) return attempt(volume)
          return (onHost = onHost.then(() => attempt(volume)))
        }),
      )
      const first = failures.find((failure) => failure !== undefined)
      if (first) throw first
    },
    withClaims(pod) {
      if (!pod.spec?.volumes) return pod
      const volumes = pod.spec.volumes.map((volume) => {
        const hostPath = checked.get(keyOf(pod, volume))
        return hostPath ? { ...volume, hostPath } : volume
      })
      return { ...pod, spec: { ...pod.spec, volumes } }
    },
    remove,
    async removeOrphans(podUids) {
      using pods = holdPods()
      if (!pods) return
      const left = (await readdir(pods.path)).filter((uid) => !podUids.has(uid))
      await Promise.allSettled(left.map(remove))
    },
  }
}

function mountFailed({ name }: KubeVolume, cause: unknown): HalabError {
  const { message } = errorBody(cause)
  return new HalabError(
    'mount-failed',
    `MountVolume.SetUp failed for volume ${JSON.stringify(name)} : ${message}`,
    { cause },
  )
}

async function payloadOf(
  context: VolumesContext,
  pod: KubePod,
  volume: KubeVolume,
): Promise<Payload> {
  const { configMap, secret, downwardAPI, projected } = volume
  if (configMap) return fromConfigMap(context, pod, configMap.name, selectionOf(configMap))
  if (secret) return fromSecret(context, pod, secret.secretName, selectionOf(secret))
  if (downwardAPI) return fromDownward(context, pod, downwardAPI.items, modeOf(downwardAPI))
  const parts = await Promise.all(
    (projected?.sources ?? []).map((source) =>
      fromProjection(context, pod, source, modeOf(projected ?? {})),
    ),
  )
  return new Map(parts.flatMap((part) => [...part]))
}

async function fromProjection(
  context: VolumesContext,
  pod: KubePod,
  source: KubeVolumeProjection,
  defaultMode: number,
): Promise<Payload> {
  const { configMap, secret, downwardAPI, serviceAccountToken } = source
  if (configMap) return fromConfigMap(context, pod, configMap.name, { ...configMap, defaultMode })
  if (secret) return fromSecret(context, pod, secret.name, { ...secret, defaultMode })
  if (downwardAPI) return fromDownward(context, pod, downwardAPI.items, defaultMode)
  if (serviceAccountToken) {
    const token = await context.tokens.of(pod, serviceAccountToken)
    const file = { bytes: Buffer.from(token), mode: defaultMode }
    return new Map([[checkedPath(serviceAccountToken.path), file]])
  }
  throw unavailable(`projections of ${Object.keys(source)[0] ?? 'nothing'}`)
}

async function fromConfigMap(
  { objects }: VolumesContext,
  { metadata }: KubePod,
  name: string | undefined,
  selection: KeySelection,
): Promise<Payload> {
  const object = await objects.configMap(metadata?.namespace ?? '', name ?? '')
  if (object) return configMapPayload(object, selection)
  if (selection.optional) return EMPTY
  throw notFound('configmap', name ?? '')
}

async function fromSecret(
  { objects }: VolumesContext,
  { metadata }: KubePod,
  name: string | undefined,
  selection: KeySelection,
): Promise<Payload> {
  const object = await objects.secret(metadata?.namespace ?? '', name ?? '')
  if (object) return secretPayload(object, selection)
  if (selection.optional) return EMPTY
  throw notFound('secret', name ?? '')
}

function fromDownward(
  { allocatable }: VolumesContext,
  pod: KubePod,
  items: NonNullable<KubeVolume['downwardAPI']>['items'] = [],
  defaultMode: number,
): Payload {
  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])]
  return new Map(
    items.map(({ path, fieldRef, resourceFieldRef, mode = defaultMode }) => {
      const container = containers.find(({ name }) => name === resourceFieldRef?.containerName)
      const text =
        resourceFieldRef && container
          ? resourceValue(resourceFieldRef, container, allocatable)
          : metadataValue(fieldRef?.fieldPath ?? '', pod)
      return [checkedPath(path), { bytes: Buffer.from(text), mode }]
    }),
  )
}

const keyOf = ({ metadata }: KubePod, { name }: KubeVolume) => `${PODS}/${metadata?.uid}/${name}`
const kindOf = (volume: KubeVolume) => Object.keys(volume).find((key) => key !== 'name') ?? 'none'
const unavailable = (what: string) =>
  new HalabError('volume-failed', `${what} are not available in this lab`)
const modeOf = ({ defaultMode }: { readonly defaultMode?: number }) => defaultMode ?? DEFAULT_MODE

function selectionOf(source: {
  readonly items?: KeySelection['items']
  readonly optional?: boolean
  readonly defaultMode?: number
}): KeySelection {
  const { items, optional } = source
  return {
    defaultMode: modeOf(source),
    ...(items && { items }),
    ...(optional !== undefined && { optional }),
  }
}

function fingerprint(payload: Payload): string {
  return JSON.stringify(
    [...payload]
      .map(([path, { bytes, mode }]) => [path, mode, bytes.toString('base64')])
      .sort(([a], [b]) => (String(a) < String(b) ? -1 : 1)),
  )
}
