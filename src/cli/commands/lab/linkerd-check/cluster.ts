/** The parts of a cluster that the checks read, as kubectl prints them. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

export interface Condition {
  readonly type: string
  readonly status: string
  readonly reason?: string
  readonly message?: string
}
interface ContainerStatus {
  readonly name: string
  readonly ready: boolean
}
export interface Found {
  readonly kind: string
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> }
  /** Only ConfigMaps and Secrets have this. */
  readonly data?: Readonly<Record<string, string>>
  readonly status?: {
    readonly phase?: string
    readonly availableReplicas?: number
    readonly conditions?: readonly Condition[]
    readonly containerStatuses?: readonly ContainerStatus[]
    readonly initContainerStatuses?: readonly ContainerStatus[]
  }
  /** Only webhook configurations have this. */
  readonly webhooks?: readonly { readonly clientConfig: { readonly caBundle?: string } }[]
}

export interface Cluster {
  /** Major and minor version of the API server. If it could not be queried, this is null, and `reason` says why. */
  readonly version: readonly [number, number] | null
  /** Objects in Linkerd's namespace, and cluster-scoped objects. */
  readonly objects: readonly Found[]
  readonly reason: string
}

const IN_NAMESPACE = 'configmaps,serviceaccounts,secrets,deployments,replicasets,pods'
const OF_CLUSTER =
  'namespaces,customresourcedefinitions,clusterroles,clusterrolebindings,mutatingwebhookconfigurations,validatingwebhookconfigurations'
/** Limits the time of each request, because a frozen API server never answers. */
const TIMEOUT = '--request-timeout=10s'

export async function askCluster(namespace: string): Promise<Cluster> {
  try {
    const [version, own, others] = await Promise.all([
      kubectl('version', '-o', 'json', TIMEOUT),
      kubectl('get', '-n', namespace, IN_NAMESPACE, '-o', 'json', TIMEOUT),
      kubectl('get', OF_CLUSTER, '-o', 'json', TIMEOUT),
    ])
    const { serverVersion } = version as { serverVersion: { major: string; minor: string } }
    const items = [own, others].flatMap((list) => (list as { items: readonly Found[] }).items)
    const numbers = [serverVersion.major, serverVersion.minor].map((part) => parseInt(part, 10))
    return { version: [numbers[0] ?? 0, numbers[1] ?? 0], objects: items, reason: '' }
  } catch (error) {
    const { stderr = '', message } = error as { stderr?: string; message: string }
    return { version: null, objects: [], reason: stderr.trim().split('\n').at(-1) ?? message }
  }
}

async function kubectl(...args: string[]): Promise<unknown> {
  const { stdout } = await promisify(execFile)('kubectl', args, { maxBuffer: 64 << 20 })
  return JSON.parse(stdout)
}
