import { CLUSTER_DNS_ADDRESS, CLUSTER_DOMAIN } from '../../blueprint/facts.ts'
import type { KubePod } from '../../../lib/kube-client/index.ts'
import { createContainerRuntime } from '../runtime/container-runtime.ts'
import type { ImageTable } from '../runtime/images.ts'
import { openJournal } from '../logs/journal.ts'
import { createPodWorker, type PodWorker } from '../pods/pod-worker.ts'
import type { FakeNode } from './fake-node.ts'
import type { WorkerContext } from '../pods/worker-context.ts'

/** The images of the tests. All images run the shell, except those whose names start with `simulated`. */
const shell: ImageTable = (image) =>
  image.startsWith('simulated') ? null : { entrypoint: ['sh', '-c'], args: [] }

/** Creates a worker for a Pod from the API, on a fake node. By default, the API has no other objects for this Pod. */
export function workerOf(
  node: FakeNode,
  pod: KubePod,
  more: Partial<WorkerContext> = {},
): PodWorker {
  const context: WorkerContext = {
    node,
    volumes: {
      prepare: async () => undefined,
      withClaims: (each) => each,
      remove: async () => undefined,
      removeOrphans: async () => undefined,
    },
    objects: {
      configMap: async () => null,
      secret: async () => null,
      renew: () => undefined,
      refresh: async () => false,
    },
    services: { follow: () => undefined, variables: async () => ({}) },
    allocatable: { cpus: 1, memoryBytes: 1 << 30 },
    dns: { servers: [CLUSTER_DNS_ADDRESS], domain: CLUSTER_DOMAIN },
    runtime: createContainerRuntime(node, shell),
    journal: openJournal(node),
    statusChanged: () => undefined,
    event: () => undefined,
    ...more,
  }
  return createPodWorker(context, 'api', pod)
}
