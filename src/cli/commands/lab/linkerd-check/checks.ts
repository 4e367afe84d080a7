/**
 * The checks of the control plane that `linkerd check` makes, with the same names and the same results:
 * https://linkerd.io/docs/reference/cli/check/. Checks of extensions, versions of Linkerd, networks and proxy
 * certificates are left out, and no check waits.
 */
import { CERTIFICATE_CHECKS } from './certificates.ts'
import { named, NAMESPACE, ofKind, type Check } from './check.ts'
import type { Cluster } from './cluster.ts'

const COMPONENTS = ['linkerd-destination', 'linkerd-identity', 'linkerd-proxy-injector']
const ACCOUNTS = ['destination', 'identity', 'proxy-injector', 'heartbeat'].map(
  (name) => `linkerd-${name}`,
)
const ROLES = [
  'linkerd-linkerd-destination',
  'linkerd-linkerd-identity',
  'linkerd-linkerd-proxy-injector',
]
const DEFINITIONS = [
  ...[
    'authorizationpolicies',
    'egressnetworks',
    'httplocalratelimitpolicies',
    'httproutes',
    'meshtlsauthentications',
    'networkauthentications',
    'serverauthorizations',
    'servers',
  ].map((name) => `${name}.policy.linkerd.io`),
  'serviceprofiles.linkerd.io',
  'externalworkloads.workload.linkerd.io',
]
/**
 * Label that names the control plane to which a Pod belongs. The control plane's own Pods have it, and so do the Pods
 * in the mesh.
 */
const CONTROL_PLANE_NS = 'linkerd.io/control-plane-ns'
const MIN_VERSION = [1, 31] as const

export const CHECKS: readonly Check[] = [
  {
    category: 'kubernetes-api',
    description: 'can query the Kubernetes API',
    anchor: 'k8s-api',
    severity: 'fatal',
    ask: ({ version, reason }) => (version ? null : reason),
  },
  {
    category: 'kubernetes-version',
    description: 'is running the minimum Kubernetes API version',
    anchor: 'k8s-version',
    severity: 'error',
    ask: ({ version }) => oldVersion(version ?? [0, 0]),
  },
  {
    category: 'linkerd-existence',
    description: "'linkerd-config' config map exists",
    anchor: 'l5d-existence-linkerd-config',
    severity: 'fatal',
    ask: (cluster) => missing(cluster, 'ConfigMap', ['linkerd-config']),
  },
  {
    category: 'linkerd-existence',
    description: 'heartbeat ServiceAccount exist',
    anchor: 'l5d-existence-sa',
    severity: 'fatal',
    ask: (cluster) => missing(cluster, 'ServiceAccount', ['linkerd-heartbeat']),
  },
  {
    category: 'linkerd-existence',
    description: 'control plane replica sets are ready',
    anchor: 'l5d-existence-replicasets',
    severity: 'fatal',
    ask: replicaFailures,
  },
  {
    category: 'linkerd-existence',
    description: 'no unschedulable pods',
    anchor: 'l5d-existence-unschedulable-pods',
    severity: 'warning',
    ask: unschedulable,
  },
  {
    category: 'linkerd-existence',
    description: 'control plane pods are ready',
    anchor: 'l5d-api-control-ready',
    severity: 'fatal',
    ask: unready,
  },
  {
    category: 'linkerd-config',
    description: 'control plane Namespace exists',
    anchor: 'l5d-existence-ns',
    severity: 'fatal',
    ask: (cluster) => missing(cluster, 'Namespace', [NAMESPACE]),
  },
  {
    category: 'linkerd-config',
    description: 'control plane ClusterRoles exist',
    anchor: 'l5d-existence-cr',
    severity: 'fatal',
    ask: (cluster) => missing(cluster, 'ClusterRole', ROLES),
  },
  {
    category: 'linkerd-config',
    description: 'control plane ClusterRoleBindings exist',
    anchor: 'l5d-existence-crb',
    severity: 'fatal',
    ask: (cluster) => missing(cluster, 'ClusterRoleBinding', ROLES),
  },
  {
    category: 'linkerd-config',
    description: 'control plane ServiceAccounts exist',
    anchor: 'l5d-existence-sa',
    severity: 'fatal',
    ask: (cluster) => missing(cluster, 'ServiceAccount', ACCOUNTS),
  },
  {
    category: 'linkerd-config',
    description: 'control plane CustomResourceDefinitions exist',
    anchor: 'l5d-existence-crd',
    severity: 'fatal',
    ask: (cluster) => missing(cluster, 'CustomResourceDefinition', DEFINITIONS),
  },
  {
    category: 'linkerd-config',
    description: 'control plane MutatingWebhookConfigurations exist',
    anchor: 'l5d-existence-mwc',
    severity: 'fatal',
    ask: (cluster) =>
      missing(cluster, 'MutatingWebhookConfiguration', ['linkerd-proxy-injector-webhook-config']),
  },
  {
    category: 'linkerd-config',
    description: 'control plane ValidatingWebhookConfigurations exist',
    anchor: 'l5d-existence-vwc',
    severity: 'fatal',
    ask: (cluster) =>
      missing(cluster, 'ValidatingWebhookConfiguration', ['linkerd-sp-validator-webhook-config']),
  },
  ...CERTIFICATE_CHECKS,
  {
    category: 'linkerd-control-plane-proxy',
    description: 'control plane proxies are healthy',
    anchor: 'l5d-cp-proxy-healthy',
    severity: 'fatal',
    ask: unhealthyProxy,
  },
  {
    category: 'linkerd-ha-checks',
    description: 'multiple replicas of control plane pods',
    anchor: 'l5d-control-plane-replicas',
    severity: 'warning',
    ask: (cluster) => (isHighlyAvailable(cluster) ? tooFewReplicas(cluster) : undefined),
  },
]

function oldVersion([major, minor]: readonly [number, number]): string | null {
  const isOld = major < MIN_VERSION[0] || (major === MIN_VERSION[0] && minor < MIN_VERSION[1])
  return isOld ? `Kubernetes ${major}.${minor} is older than ${MIN_VERSION.join('.')}` : null
}

function missing(cluster: Cluster, kind: string, names: readonly string[]): string | null {
  const gone = names.filter((name) => !named(cluster, kind, name))
  return gone.length > 0 ? `missing ${kind}s: ${gone.join(', ')}` : null
}

function replicaFailures(cluster: Cluster): string | null {
  const failures = ofKind(cluster, 'ReplicaSet').flatMap(({ status }) =>
    (status?.conditions ?? [])
      .filter(({ type, status: holds }) => type === 'ReplicaFailure' && holds === 'True')
      .map(({ reason, message }) => `${reason}: ${message}`),
  )
  return failures.length > 0 ? failures.join('\n    ') : null
}

function unschedulable(cluster: Cluster): string | null {
  for (const { metadata, status } of ofKind(cluster, 'Pod')) {
    const why = status?.conditions?.find(({ reason }) => reason === 'Unschedulable')
    if (why) return `${metadata.name}: ${why.message}`
  }
  return null
}

/**
 * Returns what is wrong with the Pods of the control plane. Each component needs one Pod whose containers are all
 * ready.
 */
function unready(cluster: Cluster): string | null {
  for (const component of COMPONENTS) {
    const pods = ofKind(cluster, 'Pod').filter(
      ({ metadata, status }) =>
        status?.phase === 'Running' && metadata.name.startsWith(`${component}-`),
    )
    if (pods.length === 0) return `No running pods for "${component}"`
    const waiting = pods.map(({ metadata, status }) => {
      const container = status?.containerStatuses?.find(({ ready }) => !ready)
      return container ? `pod/${metadata.name} container ${container.name} is not ready` : null
    })
    if (!waiting.includes(null)) return waiting.at(-1) ?? null
  }
  return null
}

/**
 * Finds a Pod without a ready proxy. Every Pod has to be running, so one Pending Pod is enough to fail. Linkerd's own
 * check waits for the Pods first.
 */
function unhealthyProxy(cluster: Cluster): string | null {
  const pods = ofKind(cluster, 'Pod').filter(({ metadata }) => metadata.labels?.[CONTROL_PLANE_NS])
  if (pods.length === 0)
    return `no "linkerd-proxy" containers found in the "${NAMESPACE}" namespace`
  for (const { metadata, status } of pods) {
    if (status?.phase === 'Succeeded') continue
    if (status?.phase !== 'Running') return `pod "${metadata.name}" status is ${status?.phase}`
    const containers = [
      ...(status.initContainerStatuses ?? []),
      ...(status.containerStatuses ?? []),
    ]
    if (!containers.some(({ name, ready }) => name === 'linkerd-proxy' && ready))
      return `container "linkerd-proxy" in pod "${metadata.name}" is not ready`
  }
  return null
}

/** Whether Linkerd was installed with `--ha`, according to the values that `linkerd install` stores in a ConfigMap. */
function isHighlyAvailable(cluster: Cluster): boolean {
  const values = named(cluster, 'ConfigMap', 'linkerd-config')?.data?.['values'] ?? ''
  return /^\s*"?highAvailability"?:\s*true\b/m.test(values)
}

/**
 * Returns a message if a component has fewer than two available replicas. Like Linkerd, this does not check for a third
 * replica, or on which nodes the replicas run.
 */
function tooFewReplicas(cluster: Cluster): string | null {
  const faulty = COMPONENTS.filter(
    (name) => (named(cluster, 'Deployment', name)?.status?.availableReplicas ?? 0) <= 1,
  )
  return faulty.length > 0 ? `not enough replicas available for [${faulty.join(' ')}]` : null
}
