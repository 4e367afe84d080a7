import { randomUUID } from 'node:crypto'
import { readdirSync } from 'node:fs'
import type { Node, Sandbox } from '../../engines/types.ts'
import type { Activity } from '../common/activity.ts'
import { nodeActivity } from '../common/activity.ts'
import { runContainer } from './container.ts'
import type { Container } from './container.ts'
import type { ImageTable } from './images.ts'
import { LOG_RESTARTS_KEPT } from '../common/limits.ts'
import { dropDeadLinks, linkLog } from '../logs/log-links.ts'
import { holdFolder, makeFolder, removeFrom } from '../common/node-files.ts'
import type { HeldFolder } from '../common/node-files.ts'
import { podAddresses } from './pod-addresses.ts'
import type { ContainerSpec, PodIdentity } from './container-spec.ts'

interface PodSandbox {
  readonly pod: PodIdentity
  /** The Pod's own address, or the node's address if the Pod is in the node's network. */
  readonly address: string
  /**
   * True if this sandbox replaces one that was killed manually. All containers in the old sandbox were killed with it.
   */
  readonly isAnother?: true
}
interface SandboxRequest extends PodIdentity {
  readonly hostname: string
  readonly network: 'host' | 'own' | 'simulated'
}

/**
 * The container runtime of one node, with the responsibilities that CRI gives it: it owns sandboxes, processes and
 * their logs. It lives as long as the node is powered on, and continues to work while no kubelet runs.
 */
export interface ContainerRuntime extends AsyncDisposable {
  readonly node: Node
  readonly images: ImageTable
  readonly activity: Activity
  /** Id of the node's present boot. It changes after each loss of power. */
  readonly bootId: string
  pods(): readonly PodIdentity[]
  /** All known runs of the Pod's containers, with the oldest run first. */
  containers(podUid: string): readonly Container[]
  /** The last run of a container. */
  latest(podUid: string, name: string): Container | undefined
  sandbox(podUid: string): PodSandbox | undefined
  ensureSandbox(request: SandboxRequest): Promise<PodSandbox>
  /**
   * Starts a container. Resolves once the container is running or has failed to start (see `exit`). Rejects only when
   * `signal` aborts.
   */
  start(
    pod: PodIdentity,
    spec: Omit<ContainerSpec, 'restart'>,
    signal: AbortSignal,
  ): Promise<Container>
  /** Forgets a run that has ended. `containerId` is the id of that run. */
  forget(containerId: string): void
  /** Releases the network of a Pod whose containers have all ended; their records are kept. */
  releaseNetwork(podUid: string): Promise<void>
  /** Stops the remaining containers of a Pod, forgets the Pod and releases its address. */
  remove(podUid: string): Promise<void>
  /** Deletes a Pod's logs, or those of earlier Pods with the same name and another uid. */
  removeLogs(pod: PodIdentity, which: 'own' | 'others'): Promise<void>
}

interface PodRecord {
  readonly identity: PodIdentity
  readonly sandbox: Sandbox | undefined
  readonly address: string
  readonly ownsAddress: boolean
  readonly containers: Container[]
}

const LOGS = '/var/log/pods'

export function createContainerRuntime(node: Node, images: ImageTable): ContainerRuntime {
  const records = new Map<string, PodRecord>()
  /** Containers that are being started, by the Pod's uid and the container's name. */
  const starting = new Map<string, Promise<Container>>()
  const addresses = podAddresses(node.podCidr)
  const activity = nodeActivity(node)

  async function ensureSandbox(request: SandboxRequest): Promise<PodSandbox> {
    const before = records.get(request.uid)?.sandbox
    const known = await held(request.uid)
    const isAnother = before !== undefined && known?.sandbox === undefined
    // Reuse the Pod's record, unless the Pod needs a sandbox and has none. For example, a Pod whose containers were all
    // simulated has no sandbox, but needs one when the image of a container is changed to an image that runs as a
    // process.
    if (known && (known.sandbox || request.network !== 'own'))
      return { pod: known.identity, address: known.address }
    const { uid, namespace, name, hostname } = request
    const ownsAddress = request.network !== 'host'
    const kept = known?.ownsAddress ? known.address : undefined
    const address = kept ?? (ownsAddress ? addresses.take() : node.address)
    try {
      const sandbox =
        request.network === 'own' ? await node.sandbox({ id: uid, hostname, address }) : undefined
      const identity = { uid, namespace, name }
      const containers = known?.containers ?? []
      records.set(uid, { identity, sandbox, address, ownsAddress, containers })
      return { pod: identity, address, ...(isAnother && { isAnother }) }
    } catch (error) {
      if (ownsAddress && kept === undefined) addresses.release(address)
      throw error
    }
  }

  /**
   * Returns the record of a Pod. If the Pod's sandbox was killed manually, its containers are stopped, and the record
   * has no sandbox any more. The Pod then gets a new sandbox.
   */
  async function held(podUid: string): Promise<PodRecord | undefined> {
    const known = records.get(podUid)
    if (!known?.sandbox || known.sandbox.isHeld()) return known
    await Promise.all(known.containers.map((container) => container.stop(0)))
    await known.sandbox[Symbol.asyncDispose]()
    const without = { ...known, sandbox: undefined }
    records.set(podUid, without)
    return without
  }

  const latest = (podUid: string, name: string) =>
    records.get(podUid)?.containers.findLast((container) => container.name === name)

  /**
   * Starts a container, unless it is running already. A kubelet may stop while it starts a container, and the next
   * kubelet must not start it a second time.
   */
  async function start(
    pod: PodIdentity,
    spec: Omit<ContainerSpec, 'restart'>,
    signal: AbortSignal,
  ): Promise<Container> {
    const key = `${pod.uid}/${spec.name}`
    await starting.get(key)?.catch(() => undefined)
    const last = latest(pod.uid, spec.name)
    if (last && !last.exit) return last
    const beginning = begin(pod, spec, signal)
    starting.set(key, beginning)
    try {
      return await beginning
    } finally {
      if (starting.get(key) === beginning) starting.delete(key)
    }
  }

  async function begin(
    pod: PodIdentity,
    spec: Omit<ContainerSpec, 'restart'>,
    signal: AbortSignal,
  ): Promise<Container> {
    const record = records.get(pod.uid)
    if (!record) throw new Error(`no sandbox for Pod ${pod.namespace}/${pod.name}`)
    const folder = `${logFolder(pod)}/${spec.name}`
    makeFolder(node, folder)
    using logs = holdFolder(node, folder)
    const before = record.containers.findLast((container) => container.name === spec.name)
    const restart = before ? before.restart + 1 : runsBefore(logs.path)
    const log = logPath(pod, spec.name, restart)
    const container = await runContainer({
      node,
      activity,
      pod,
      sandbox: record.sandbox,
      spec: { ...spec, restart },
      logPath: log,
      signal,
    })
    record.containers.push(container)
    await dropOldRuns(record, spec.name, logs)
    await linkLog(node, { pod, container: spec.name, containerId: container.id, log })
    return container
  }

  async function remove(podUid: string): Promise<void> {
    const record = records.get(podUid)
    if (!record) return
    await Promise.all(record.containers.map((container) => container.stop(0)))
    const released = releaseNetwork(podUid)
    records.delete(podUid)
    await released
  }

  async function releaseNetwork(podUid: string): Promise<void> {
    const record = records.get(podUid)
    if (!record) return
    // Change the record first, so that a second call releases nothing: the address may belong to another Pod by then.
    records.set(podUid, { ...record, sandbox: undefined, ownsAddress: false })
    await record.sandbox?.[Symbol.asyncDispose]()
    if (record.ownsAddress) addresses.release(record.address)
  }

  async function removeLogs(pod: PodIdentity, which: 'own' | 'others'): Promise<void> {
    using logs = holdFolder(node, LOGS)
    const prefix = `${pod.namespace}_${pod.name}_`
    for (const name of readdirSync(logs.path)) {
      if (!name.startsWith(prefix) || (name === prefix + pod.uid) !== (which === 'own')) continue
      await removeFrom(logs, name)
    }
    await dropDeadLinks(node)
  }

  return {
    node,
    images,
    activity,
    bootId: randomUUID(),
    pods: () => [...records.values()].map((record) => record.identity),
    containers: (podUid) => records.get(podUid)?.containers ?? [],
    latest,
    sandbox(podUid) {
      const record = records.get(podUid)
      return record && { pod: record.identity, address: record.address }
    },
    ensureSandbox,
    start,
    forget(containerId) {
      for (const { containers } of records.values()) {
        const at = containers.findIndex(({ id, exit }) => id === containerId && exit !== null)
        if (at >= 0) containers.splice(at, 1)
      }
    },
    releaseNetwork,
    remove,
    removeLogs,
    async [Symbol.asyncDispose]() {
      await Promise.all([...records.keys()].map(remove))
    },
  }
}

function logFolder(pod: PodIdentity): string {
  return `${LOGS}/${pod.namespace}_${pod.name}_${pod.uid}`
}

/** Returns the path of a run's log on the node. `restart` is 0 for the container's first run. */
export function logPath(pod: PodIdentity, container: string, restart: number): string {
  return `${logFolder(pod)}/${container}/${restart}.log`
}

/**
 * Returns how often a container ran before the node was powered off. Only the container's logs show that, because they
 * survive a power-off.
 */
function runsBefore(folder: string): number {
  const runs = readdirSync(folder).map((name) => /^(\d+)\.log$/.exec(name)?.[1])
  return Math.max(-1, ...runs.filter((run) => run !== undefined).map(Number)) + 1
}

async function dropOldRuns(record: PodRecord, name: string, logs: HeldFolder): Promise<void> {
  const runs = record.containers.filter((container) => container.name === name)
  for (const old of runs.slice(0, -LOG_RESTARTS_KEPT)) {
    if (old.exit) record.containers.splice(record.containers.indexOf(old), 1)
  }
  const oldest = (runs.at(-1)?.restart ?? 0) - LOG_RESTARTS_KEPT + 1
  for (const file of readdirSync(logs.path)) {
    const run = /^(\d+)\.log/.exec(file)?.[1]
    if (run !== undefined && Number(run) < oldest) await removeFrom(logs, file)
  }
}
