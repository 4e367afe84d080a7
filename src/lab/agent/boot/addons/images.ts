/**
 * Pulls an addon's images before its Pods are created, in a cluster whose kubelets run real containers. So a slow
 * download does not count against the time in which the Pods must become ready, a download that fails is reported with
 * its reason, and a Pod that moves to another worker during a task starts at once.
 */
import type { Node } from '../../../engines/types.ts'
import { HalabError } from '../../../../lib/errors.ts'
import { LIMITS } from '../../limits.ts'
import type { KubeObject } from './kube-object.ts'

type Machine = Pick<Node, 'name' | 'role' | 'exec'>

/**
 * Pulls the images of the Deployments among `objects` on every worker that does not have them yet. An image
 * in `digests` is pulled by its digest, and then gets its tag on the node. So the manifests keep their tags, and Pods
 * that a webhook changes run the same image. Throws `image-missing`.
 */
export async function pullImages(
  nodes: Iterable<Machine>,
  objects: readonly KubeObject[],
  signal: AbortSignal,
  digests: Readonly<Record<string, string>> = {},
): Promise<void> {
  const images = imagesOf(objects)
  const workers = [...nodes].filter(({ role }) => role === 'worker')
  await Promise.all(
    workers.map(async (node) => {
      for (const image of images) await pull(node, image, digests[image], signal)
    }),
  )
}

type Containers = readonly { readonly image: string }[]
interface DeploymentSpec {
  readonly template: {
    readonly spec: { readonly initContainers?: Containers; readonly containers: Containers }
  }
}

/** Returns the images that the Deployments among `objects` run, each once. */
function imagesOf(objects: readonly KubeObject[]): string[] {
  const containers = objects
    .filter(({ kind }) => kind === 'Deployment')
    .map((object) => (object['spec'] as DeploymentSpec).template.spec)
    .flatMap((pod) => [...(pod.initContainers ?? []), ...pod.containers])
  return [...new Set(containers.map(({ image }) => image))]
}

async function pull(
  node: Machine,
  image: string,
  digest: string | undefined,
  signal: AbortSignal,
): Promise<void> {
  const run = async (...argv: readonly string[]) => {
    const result = await node.exec(argv, { timeoutMs: LIMITS.pullTimeoutMs, signal })
    signal.throwIfAborted()
    return result
  }
  const crictl = (...words: readonly string[]) =>
    run('crictl', `--timeout=${LIMITS.bootTimeoutMs}ms`, ...words)
  // `crictl pull` asks the registry even if the node has the image, as it does after a reset.
  if ((await crictl('inspecti', image)).exitCode === 0) return
  const source = digest ? image.replace(/:[^:/]+$/, `@${digest}`) : image
  const pulled = await crictl('pull', source)
  const { exitCode, stderr, timedOut } =
    digest && pulled.exitCode === 0
      ? await run('ctr', '-n', 'k8s.io', 'images', 'tag', '--force', source, image)
      : pulled
  if (exitCode === 0) return
  const why = timedOut
    ? `the download took more than ${LIMITS.pullTimeoutMs / 60_000} minutes`
    : stderr.trim().split('\n').at(-1)
  throw new HalabError('image-missing', `${node.name} could not pull ${source}: ${why}`, {
    hint: `Check that containers on this machine can reach ${image.split('/')[0]}. Most labs also run on the engine namespaces, which pulls no images.`,
  })
}
