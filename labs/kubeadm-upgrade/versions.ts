/**
 * Watches which version each part of each node runs, and writes every change to the timeline. The grader reads these
 * notes.
 */
import type { Director, LiveQuery } from '../../src/grading/index.ts'

/** The version to which the learner upgrades. */
export const TARGET = '1.37.3'
export const TOPIC = 'version'

const EVERY_MS = 1000
const PODS = '/api/v1/namespaces/kube-system/pods?labelSelector=tier%3Dcontrol-plane'

export interface Running {
  readonly node: string
  /** `kubelet`, or the name of a static Pod's container. */
  readonly part: string
  /** Without `v`. For a static Pod, this is the tag of its image. */
  readonly version: string
}

interface PodList {
  readonly items: readonly {
    readonly spec: { readonly nodeName: string }
    readonly status?: {
      readonly containerStatuses?: readonly {
        readonly name: string
        readonly image: string
        readonly state?: { readonly running?: object }
      }[]
    }
  }[]
}
interface NodeList {
  readonly items: readonly {
    readonly metadata: { readonly name: string }
    readonly status?: { readonly nodeInfo?: { readonly kubeletVersion: string } }
  }[]
}

export async function noteVersions({ query, note, sleep }: Director): Promise<void> {
  const known = new Map<string, string>()
  for (;;) {
    for (const { node, part, version } of await runningParts(query)) {
      const before = known.get(`${node}/${part}`)
      known.set(`${node}/${part}`, version)
      // A part may have been upgraded before the first look.
      const hasChanged = before === undefined ? version === TARGET : version !== before
      if (hasChanged) note(TOPIC, `${part} on ${node}: ${version}`, { node, part, version })
    }
    await sleep(EVERY_MS)
  }
}

/**
 * The control plane's containers, then the kubelets. The Nodes are read first, so that a kubelet is never seen earlier
 * than an API server that was upgraded before it.
 */
async function runningParts(query: LiveQuery): Promise<readonly Running[]> {
  const nodes = await query.get<NodeList>('/api/v1/nodes')
  const pods = await query.get<PodList>(PODS)
  if (!nodes.ok || !pods.ok) return []
  // The status says what the kubelet runs. The spec of a mirror Pod can be edited without any effect.
  const containers = pods.value.items.flatMap(({ spec, status }) =>
    (status?.containerStatuses ?? [])
      .filter(({ state }) => state?.running)
      .map(({ name, image }) => ({ node: spec.nodeName, part: name, version: versionIn(image) })),
  )
  const kubelets = nodes.value.items.flatMap(({ metadata, status }) => {
    const version = versionIn(status?.nodeInfo?.kubeletVersion ?? '')
    return version ? [{ node: metadata.name, part: 'kubelet', version }] : []
  })
  return [...containers, ...kubelets]
}

/** The version in `v1.37.3` or `registry.k8s.io/kube-proxy:v1.37.3`. */
export function versionIn(text: string): string {
  return text.replace(/^(.*:)?v?/, '')
}
