/**
 * The resource types that `linkerd install --crds` defines, with their names, versions and columns. They have no
 * schemas, because no program of a lab reads such objects. So the API server accepts any fields.
 */
import { BY_CLI, OF_CONTROL_PLANE } from './names.ts'
import type { Manifest } from './objects.ts'

interface ResourceType {
  readonly kind: string
  /** `policy.linkerd.io` if absent. */
  readonly group?: string
  /** Oldest first; only `v1alpha1` if absent. Objects are stored in the last version. */
  readonly versions?: readonly string[]
  readonly deprecated?: readonly string[]
  readonly shortNames?: readonly string[]
  readonly categories?: readonly string[]
  readonly subresources?: object
  /** The columns of `kubectl get`: their paths by name. */
  readonly columns?: Readonly<Record<string, string>>
}

const STATUS = { status: {} }
const AGE = '.metadata.creationTimestamp'
const TYPES: readonly ResourceType[] = [
  { kind: 'AuthorizationPolicy', shortNames: ['authzpolicy'] },
  { kind: 'EgressNetwork', categories: ['policy'], subresources: STATUS },
  {
    kind: 'HTTPLocalRateLimitPolicy',
    subresources: STATUS,
    columns: {
      Target_kind: '.spec.targetRef.kind',
      Target_name: '.spec.targetRef.name',
      Total_RPS: '.spec.total.requestsPerSecond',
      Identity_RPS: '.spec.identity.requestsPerSecond',
    },
  },
  {
    kind: 'HTTPRoute',
    versions: ['v1alpha1', 'v1beta1', 'v1beta2', 'v1beta3'],
    subresources: STATUS,
    columns: { Hostnames: '.spec.hostnames', Age: AGE },
  },
  { kind: 'MeshTLSAuthentication', shortNames: ['meshtlsauthn'] },
  { kind: 'NetworkAuthentication', shortNames: ['netauthn', 'networkauthn'] },
  {
    kind: 'ServerAuthorization',
    versions: ['v1alpha1', 'v1beta1'],
    deprecated: ['v1alpha1'],
    shortNames: ['saz', 'serverauthz', 'srvauthz'],
    columns: { Server: '.spec.server.name' },
  },
  {
    kind: 'Server',
    versions: ['v1alpha1', 'v1beta1', 'v1beta2', 'v1beta3'],
    deprecated: ['v1alpha1', 'v1beta1'],
    shortNames: ['srv'],
    columns: {
      Port: '.spec.port',
      Protocol: '.spec.proxyProtocol',
      'Access Policy': '.spec.accessPolicy',
    },
  },
  {
    kind: 'ServiceProfile',
    group: 'linkerd.io',
    versions: ['v1alpha1', 'v1alpha2'],
    shortNames: ['sp'],
  },
  {
    kind: 'ExternalWorkload',
    group: 'workload.linkerd.io',
    versions: ['v1alpha1', 'v1beta1'],
    categories: ['external'],
    subresources: STATUS,
    columns: { Identity: '.spec.meshTLS.identity', Age: AGE },
  },
]
const ANY_FIELDS = {
  openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
}

export function resourceDefinitions(): Manifest[] {
  return TYPES.map((type) => {
    const { kind, group = 'policy.linkerd.io', shortNames, categories } = type
    const singular = kind.toLowerCase()
    const plural = `${singular.replace(/y$/, 'ie')}s`
    return {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${group}`, labels: OF_CONTROL_PLANE, annotations: BY_CLI },
      spec: {
        group,
        scope: 'Namespaced',
        names: { kind, singular, plural, shortNames, categories },
        versions: versionsOf(type),
      },
    }
  })
}

/** Only the last version, which kubectl uses, gets the subresources and columns. */
function versionsOf(type: ResourceType): object[] {
  const { versions = ['v1alpha1'], deprecated = [], subresources, columns = {} } = type
  const additionalPrinterColumns = Object.entries(columns).map(([name, jsonPath]) => ({
    name,
    jsonPath,
    type: jsonPath === AGE ? 'date' : name.endsWith('RPS') ? 'integer' : 'string',
  }))
  return versions.map((name) => ({
    name,
    served: true,
    storage: name === versions.at(-1),
    schema: ANY_FIELDS,
    ...(deprecated.includes(name) && { deprecated: true }),
    ...(name === versions.at(-1) && { subresources, additionalPrinterColumns }),
  }))
}
