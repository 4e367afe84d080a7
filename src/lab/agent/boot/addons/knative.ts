import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { V1Deployment, V1LeaseList } from '@kubernetes/client-node'
import { asReleased, HELLO_IMAGE, tryService } from '../../../blueprint/knative/index.ts'
import { HalabError } from '../../../../lib/errors.ts'
import { isKubeApiError, type KubeClient } from '../../../../lib/kube-client/index.ts'
import type { AddonContext } from './addon.ts'
import { applyObjects, objectsOf } from './apply-objects.ts'
import { pullImages } from './images.ts'
import { isRolledOut } from './rollout.ts'
import type { KubeObject } from './kube-object.ts'

/** Folders of the Go modules that contain a release: core, the HPA autoscaler, and their dependencies. */
const FOLDERS = [
  'knative.dev/serving/config/core',
  'knative.dev/serving/config/hpa-autoscaling',
  'knative.dev/networking/config',
  'knative.dev/caching/config',
]

const NAMESPACE = 'knative-serving'
const DEPLOYMENTS = `/apis/apps/v1/namespaces/${NAMESPACE}/deployments`
const LEASES = `/apis/coordination.k8s.io/v1/namespaces/${NAMESPACE}/leases`
/**
 * Number of Leases that Knative's controller holds, because it runs one leader election for each of its reconcilers:
 * https://github.com/knative/serving/blob/main/test/ha/ha.go
 */
const CONTROLLER_LEASES = 9

/**
 * Matches the manifests of objects that act as soon as they exist, e.g. Deployments. A snapshot never contains them.
 */
const AT_WORK =
  /^kind: (Deployment|HorizontalPodAutoscaler|PodDisruptionBudget|(Mutating|Validating)WebhookConfiguration)$/m

/**
 * Installs the parts of Knative that have no effect by themselves: resource types, roles, settings and Services. So a
 * golden snapshot can include them. API servers that find all of these types at startup are ready seconds earlier than
 * API servers that learn them one by one.
 */
export async function layKnative(
  client: KubeClient,
  folder: string,
  signal: AbortSignal,
): Promise<void> {
  const resting = await released(folder, (manifest) => !AT_WORK.test(manifest))
  await applyObjects(client, resting, { signal })
}

/**
 * Installs Knative Serving as it is released, but without an ingress. Its own Deployments run five of its programs in
 * Pods. The sixth, queue-proxy, runs in the Pods of Knative Services.
 */
export async function knative(context: AddonContext): Promise<void> {
  const { client, booted, files, installed, signal, until } = context
  let isLaid = false
  await until('the API to answer', async () => {
    isLaid = await exists(client, `/api/v1/namespaces/${NAMESPACE}`)
    return true
  })
  // If the snapshot already contains the objects that `layKnative` creates, skip their manifests, because just parsing
  // them takes a second.
  const objects = await released(files('knative'), (manifest) => !isLaid || AT_WORK.test(manifest))
  if (booted.pullsImages) {
    await pullImages(booted.cluster.nodes.values(), objects, signal)
    await addHelloImage(context)
  }
  const how = { signal, webhooks: 'starting' } as const
  await applyObjects(
    client,
    objects.filter((object) => !looksUpNames(object)),
    how,
  )
  await installed('dns')
  await applyObjects(client, objects.filter(looksUpNames), how)

  // Wait for one condition after the other, because each request takes CPU time from the programs that are starting.
  const wanted = objects.filter(({ kind }) => kind === 'Deployment').length
  await until("Knative's programs to be available", async () => {
    const { items } = await client.list<V1Deployment>(DEPLOYMENTS)
    return items.filter(isRolledOut).length >= wanted
  })
  await until("Knative's controller to become the leader", async () => {
    const { items } = await client.get<V1LeaseList>(LEASES)
    const held = items.filter(({ spec }) => spec?.holderIdentity)
    const own = held.filter(({ metadata }) => metadata?.name?.startsWith('controller.'))
    return own.length >= CONTROLLER_LEASES
  })
  // Both of Knative's webhooks must accept this request, so its success shows that they can be reached.
  await until("Knative's webhook to answer", async () => {
    const { path, body } = tryService()
    await client.create(path, body, { dryRun: 'All' })
    return true
  })
}

/** Gives the course's web server the name `HELLO_IMAGE` on every worker, because no kubelet could pull that image. */
async function addHelloImage({ booted, signal }: AddonContext): Promise<void> {
  const argv = ['ctr', '-n', 'k8s.io', 'images', 'tag', '--force', 'halab.dev/web:1', HELLO_IMAGE]
  for (const node of booted.cluster.nodes.values()) {
    if (node.role !== 'worker') continue
    const { exitCode, stderr } = await node.exec(argv, { signal })
    signal.throwIfAborted()
    if (exitCode !== 0)
      throw new HalabError(
        'image-missing',
        `${HELLO_IMAGE} could not be added to ${node.name}: ${stderr.trim()}`,
        { hint: 'Start the lab again; `halab doctor` checks the container engine.' },
      )
  }
}

/**
 * True for the activator, which must not start before cluster DNS works: it looks up the autoscaler's address when it
 * starts, and if that fails, it tries again only after 5 s.
 */
function looksUpNames({ kind, metadata: { name } }: KubeObject): boolean {
  return name === 'activator' && ['Deployment', 'HorizontalPodAutoscaler'].includes(kind)
}

/** Returns the objects of Knative's release whose manifests `isWanted` accepts. `folder`: the program set's folder. */
async function released(
  folder: string,
  isWanted: (manifest: string) => boolean,
): Promise<KubeObject[]> {
  const manifests = await Promise.all(FOLDERS.map((name) => manifestsIn(join(folder, name))))
  const wanted = manifests
    .flat()
    .flatMap((text) => text.split(/^---$/m))
    .filter(isWanted)
  return wanted.flatMap((text) => objectsOf(asReleased(text)))
}

async function exists(client: KubeClient, path: string): Promise<boolean> {
  return client.get(path).then(
    () => true,
    (error: unknown) => {
      if (isKubeApiError(error, 404)) return false
      throw error
    },
  )
}

async function manifestsIn(folder: string): Promise<string[]> {
  const names = await readdir(folder, { recursive: true })
  const manifests = names.filter((name) => name.endsWith('.yaml')).sort()
  return Promise.all(manifests.map((name) => readFile(join(folder, name), 'utf8')))
}
