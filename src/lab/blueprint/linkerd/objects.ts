/** Creates Linkerd's small objects: its namespace, ServiceAccounts, roles, Services and PodDisruptionBudgets. */
import type { LinkerdCertificates } from './certificates.ts'
import {
  ADMISSION_WEBHOOKS,
  BY_CLI,
  COMPONENT,
  CONTROL_PLANE_NS,
  INJECT,
  labelsOf,
  metadataOf,
  OPAQUE_PORTS,
  type Component,
} from './names.ts'
import { LINKERD_NAMESPACE, type LinkerdValues } from './values.ts'

/** An API object, with the fields that are needed to apply it. */
export interface Manifest {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly namespace?: string
    readonly [field: string]: unknown
  }
  readonly [field: string]: unknown
}

export interface LinkerdOptions {
  /** True for the objects that `linkerd install --ha` creates. */
  readonly ha: boolean
  readonly certificates: LinkerdCertificates
}

export function namespace(): Manifest {
  return {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: {
      name: LINKERD_NAMESPACE,
      annotations: { [INJECT]: 'disabled' },
      labels: {
        'linkerd.io/is-control-plane': 'true',
        [ADMISSION_WEBHOOKS]: 'disabled',
        [CONTROL_PLANE_NS]: LINKERD_NAMESPACE,
        'pod-security.kubernetes.io/enforce': 'privileged',
      },
    },
  }
}

export function serviceAccount(component: Component): Manifest {
  return {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: {
      name: `linkerd-${component}`,
      namespace: LINKERD_NAMESPACE,
      labels: labelsOf(component),
    },
  }
}

interface Role {
  /** A Role applies only to Linkerd's namespace. */
  readonly kind: 'ClusterRole' | 'Role'
  readonly name: string
  /** Name of the binding. Absent if the binding has the same name as the role. */
  readonly binding?: string
  /** Labels of the role and of its binding. Those of the component if absent. */
  readonly labels?: Readonly<Record<string, string>>
  readonly rules: readonly object[]
}

/** The rule of a Role that allows reading Linkerd's settings. */
export const READ_CONFIG = {
  apiGroups: [''],
  resources: ['configmaps'],
  resourceNames: ['linkerd-config'],
  verbs: ['get'],
}

/** Returns a role, and the binding that gives the role to the component's ServiceAccount. */
export function role(
  component: Component,
  { kind, name, binding = name, labels = labelsOf(component), rules }: Role,
): Manifest[] {
  const apiGroup = 'rbac.authorization.k8s.io'
  const metadata = { ...(kind === 'Role' && { namespace: LINKERD_NAMESPACE }), labels }
  return [
    { apiVersion: `${apiGroup}/v1`, kind, metadata: { name, ...metadata }, rules },
    {
      apiVersion: `${apiGroup}/v1`,
      kind: `${kind}Binding`,
      metadata: { name: binding, ...metadata },
      roleRef: { apiGroup, kind, name },
      subjects: [
        { kind: 'ServiceAccount', name: `linkerd-${component}`, namespace: LINKERD_NAMESPACE },
      ],
    },
  ]
}

interface ServicePort {
  readonly name: string
  readonly port: number
  /** Name of the container port. If absent, the container port has the same number as the Service's port. */
  readonly targetPort?: string
  /** If set, the Service's name resolves to the addresses of its Pods. */
  readonly headless?: true
  /** If set, proxies forward the port's traffic without inspecting it. */
  readonly opaque?: true
}

export function service(name: string, component: Component, port: ServicePort): Manifest {
  const annotations = { ...BY_CLI, ...(port.opaque && { [OPAQUE_PORTS]: String(port.port) }) }
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { ...metadataOf(name, component), annotations },
    spec: {
      ...(port.headless ? { clusterIP: 'None' } : { type: 'ClusterIP' }),
      selector: { [COMPONENT]: component },
      ports: [{ name: port.name, port: port.port, targetPort: port.targetPort ?? port.port }],
    },
  }
}

/** Returns the PodDisruptionBudget of a component. Without HA, there is none. */
export function budget(name: string, component: Component, values: LinkerdValues): Manifest[] {
  if (!values.enablePodDisruptionBudget) return []
  return [
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: metadataOf(name, component),
      spec: {
        maxUnavailable: values.controller.podDisruptionBudget.maxUnavailable,
        selector: { matchLabels: { [COMPONENT]: component } },
      },
    },
  ]
}

export function base64(text: string): string {
  return Buffer.from(text.trim()).toString('base64')
}
