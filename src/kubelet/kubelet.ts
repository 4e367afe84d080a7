import { join } from 'node:path'
import type { Node } from '../engines/types.ts'
import { createKubeClient } from '../kube/index.ts'
import type { KubeClient, KubePod } from '../kube/index.ts'
import type { Addon } from '../wire/addons.ts'
import { warnOfService } from './api-sync/service-warning.ts'
import { followApiPods } from './api-sync/api-pods.ts'
import type { ApiPods } from './api-sync/api-pods.ts'
import type { ContainerRuntime } from './runtime/container-runtime.ts'
import { createEventWriter } from './api-sync/events.ts'
import { type KubeletApi, readKubeconfig } from './api-sync/kubeconfig.ts'
import { type Journal, openJournal } from './logs/journal.ts'
import { DEFAULT_TIMERS } from './common/limits.ts'
import type { KubeletTimers } from './common/limits.ts'
import { machineFacts } from './api-sync/machine-facts.ts'
import { watchManifests } from './pods/manifest-source.ts'
import type { NodeFacts } from './api-sync/node-object.ts'
import { keepLease, keepNodeStatus, labelRole, registerNode } from './api-sync/node-registration.ts'
import { createPods } from './pods/pods.ts'
import type { Pods } from './pods/pods.ts'
import { repeat, rest } from './common/repeat.ts'
import type { LoopContext } from './common/repeat.ts'
import { serveHealth } from './server/health.ts'
import { createServices } from './environment/services.ts'
import { serveKubelet } from './server/serving.ts'
import { createTokenReviews } from './server/token-review.ts'
import { createMeter } from './usage/index.ts'
import { createApiObjects, createTokens, createVolumes } from './volumes/index.ts'
import type { ApiObjects } from './volumes/index.ts'
import type { ServingIdentity } from './server/serving-context.ts'

export interface KubeletOptions {
  readonly node: Node
  readonly runtime: ContainerRuntime
  /** The API server to use. If absent, it is that of the node's kubeconfig. */
  readonly api?: KubeletApi
  /** Resolves when that server is up. If absent, requests are repeated until the server answers. */
  readonly serverUp?: Promise<void>
  /** All addons of the lab. If given, the kubelet warns of new Services that cannot work without others. */
  readonly addons?: readonly Addon[]
  readonly serving: ServingIdentity
  /**
   * Folder where the agent creates Unix sockets. The path must be short, because a socket's path has at most 107 bytes.
   */
  readonly socketDir: string
  /**
   * Opens an administrator's client, which sets the role label and is then closed. If absent, this kubelet does not set
   * the label.
   */
  readonly admin?: () => KubeClient
  /** Called with each line of the kubelet's log. */
  readonly onLog?: (line: string) => void
  readonly facts?: Partial<NodeFacts>
  readonly timers?: Partial<KubeletTimers>
}

/** A node's kubelet. It stops when the node loses its power. */
export interface Kubelet extends AsyncDisposable {
  /** Resolves when the Node object exists, or the kubelet has stopped. */
  readonly registered: Promise<void>
  /** The kubelet's Pods, with their status as the kubelet sees it. */
  pods(): readonly KubePod[]
  /** Reads the manifests immediately, for callers that have just written one. */
  rescan(): Promise<void>
  /** Leaves the containers running, as `systemctl stop kubelet` does. */
  stop(): Promise<void>
}

/**
 * Starts a kubelet. Resolves when its static Pods are being started, and does not wait for the API. Throws HalabError
 * `bad-kubeconfig`, which is also in the kubelet's log.
 */
export async function startKubelet(options: KubeletOptions): Promise<Kubelet> {
  const { node, runtime } = options
  const timers = { ...DEFAULT_TIMERS, ...options.timers }
  const facts = { ...machineFacts(), bootId: runtime.bootId, ...options.facts }
  const journal = openJournal(node, options.onLog)
  const stopping = new AbortController()
  const { signal } = stopping
  const { activity } = runtime
  await using undo = new AsyncDisposableStack()
  const server = options.api ?? configuredApi(node, journal)
  journal.log(`"Starting kubelet" node="${node.name}" server="${server.host}:${server.port}"`)

  const client = await connect(options, server, timers)
  undo.defer(() => client.close())
  const events = createEventWriter(client, node.name, signal)
  const allocatable = facts
  const objects = createApiObjects(client, signal)
  const services = createServices(client, { activity, signal }, (service) => {
    if (options.addons) void warnOfService(client, options.addons, service)
  })
  const tokens = createTokens(client, signal)
  let api: ApiPods | null = null
  const pods = createPods({
    node,
    runtime,
    journal,
    volumes: createVolumes({ node, objects, tokens, allocatable }),
    objects,
    services,
    allocatable,
    event: events.write,
    statusChanged: () => api?.reconcile(),
    confirmDeleted: async (pod, last) => api?.confirmDeleted(pod, last),
    signal,
  })
  undo.defer(() => pods.detach())
  const manifests = await watchManifests({
    node,
    activity,
    journal,
    rescanMs: timers.rescanMs,
    onPods: pods.setStatic,
  })
  undo.use(manifests)
  const shared = { node, client, journal, activity, signal }
  const context = { ...shared, admin: options.admin, facts, timers, event: events.writeOfNode }
  api = followApiPods({
    ...context,
    nodeName: node.name,
    workers: pods.workers,
    onPods: pods.setBound,
  })
  const follow = api
  const registered = registerNode(context).then((registeredNode) => {
    if (!registeredNode) return
    follow.setNode(registeredNode)
    services.follow()
    void keepVolumes(context, timers.volumeResyncMs, objects, pods)
    void labelRole(context, registeredNode)
    void keepNodeStatus(context)
    void keepLease(context, registeredNode.metadata?.uid ?? '', follow.reconnect)
  })
  undo.use(
    await serveKubelet({
      node,
      runtime,
      identity: options.serving,
      socketPath: join(options.socketDir, `kubelet-${node.name}.sock`),
      pods: pods.list,
      podUid: pods.uidOf,
      reviews: createTokenReviews(client, node.name),
      meter: createMeter(node, runtime),
      memoryBytes: facts.memoryBytes,
    }),
  )

  undo.use(await serveHealth(node, join(options.socketDir, `kubelet-health-${node.name}.sock`)))

  const owned = undo.move()
  let stopped: Promise<void> | null = null
  const stop = () => (stopped ??= end())
  const onPowerOff = () => void stop()
  async function end(): Promise<void> {
    node.poweredOff.removeEventListener('abort', onPowerOff)
    journal.log('"Shutting down kubelet"')
    stopping.abort()
    await owned.disposeAsync()
    await journal.flush()
  }
  if (node.poweredOff.aborted) await stop()
  else node.poweredOff.addEventListener('abort', onPowerOff, { once: true })

  return {
    registered,
    pods: pods.list,
    rescan: () => manifests.rescan(),
    stop,
    [Symbol.asyncDispose]: stop,
  }
}

/** Keeps the Pods' volumes up to date, because their content in the API changes and tokens expire. */
async function keepVolumes(
  context: LoopContext,
  everyMs: number,
  objects: ApiObjects,
  pods: Pods,
): Promise<void> {
  await rest(everyMs, context.signal)
  await repeat(
    context,
    async () => {
      await objects.refresh(pods.list())
      pods.resync()
      return everyMs
    },
    () => everyMs,
  )
}

function configuredApi(node: Node, journal: Journal): KubeletApi {
  try {
    return readKubeconfig(node)
  } catch (error) {
    journal.error('"command failed"', error)
    throw error
  }
}

/** Creates the kubelet's client for the API. All of its requests come from the node's own network. */
async function connect(
  { node, serverUp }: KubeletOptions,
  api: KubeletApi,
  timers: KubeletTimers,
): Promise<KubeClient> {
  const { host, address = host, port, ca, cert, key } = api
  return createKubeClient({
    server: `https://${host}:${port}`,
    socketPath: await node.relay({ host: address, port }),
    ca,
    cert,
    key,
    timeoutMs: timers.requestTimeoutMs,
    serverUp,
  })
}
