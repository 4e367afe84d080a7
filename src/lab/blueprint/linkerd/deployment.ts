/**
 * Creates a Deployment of Linkerd's control plane. This file contains the parts that identity, destination and
 * proxy-injector have in common.
 */
import type { PemPair } from '../certificates.ts'
import { API_ACCESS, controllerContainer, type ControllerContainer } from './controller.ts'
import {
  BY_CLI,
  checksumOf,
  COMPONENT,
  labelsOf,
  OPAQUE_PORTS,
  PROXY_VERSION,
  TRUST_ROOT,
  WORKLOAD_NS,
  workloadMetadataOf,
} from './names.ts'
import type { Manifest } from './objects.ts'
import type { Variables } from './proxy-environment.ts'
import { proxySpec } from './proxy.ts'
import { LINKERD_NAMESPACE, type LinkerdValues } from './values.ts'

interface Controller {
  readonly component: 'identity' | 'destination' | 'proxy-injector'
  readonly containers: readonly ServerContainer[]
  readonly volumes: readonly object[]
  /** Inbound ports whose traffic the proxy forwards without inspecting it. */
  readonly opaquePorts?: string
  /** Variables of the proxy that differ from those in other Pods. */
  readonly proxy?: Variables
  readonly trustAnchor: string
  /** Certificates of the component's webhooks. Their checksum makes an upgrade with new ones replace the Pods. */
  readonly serves?: readonly PemPair[]
}

interface ServerContainer extends ControllerContainer {
  /** Container ports by name. The port whose name ends in `-admin` serves the probes. */
  readonly ports: Readonly<Record<string, number>>
  /** How the probes name their port, and the path of the liveness probe. Its number and `/ping` if absent. */
  readonly probes?: { readonly port: string; readonly livePath: string }
}

/** The ports of API servers. Controllers must reach them before their proxy works. */
const API_PORTS = '443,6443'

export function controllerDeployment(values: LinkerdValues, controller: Controller): Manifest {
  const { component, opaquePorts, trustAnchor, serves } = controller
  const metadata = workloadMetadataOf(component)
  const labels = { ...labelsOf(component), 'linkerd.io/proxy-deployment': metadata.name }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: {
      replicas: values.controllerReplicas,
      revisionHistoryLimit: 10,
      selector: {
        matchLabels: component === 'proxy-injector' ? { [COMPONENT]: component } : labels,
      },
      strategy: values.deploymentStrategy,
      template: {
        metadata: {
          annotations: {
            ...(serves && { 'checksum/config': checksumOf(serves.map(({ cert }) => cert).join()) }),
            ...BY_CLI,
            [TRUST_ROOT]: checksumOf(trustAnchor.trim()),
            [PROXY_VERSION]: values.linkerdVersion,
            'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true',
            'config.linkerd.io/default-inbound-policy': 'all-unauthenticated',
            ...(opaquePorts && { [OPAQUE_PORTS]: opaquePorts }),
          },
          labels: { ...labels, [WORKLOAD_NS]: LINKERD_NAMESPACE },
        },
        spec: podSpec(values, controller),
      },
    },
  }
}

function podSpec(values: LinkerdValues, { component, ...controller }: Controller): object {
  const containers = controller.containers.map((each) => containerOf(values, each))
  // Proxies get their certificates from the component identity. In identity's own Pod, the proxy is therefore a regular
  // container. As a sidecar, it would have to be ready before identity starts.
  const isFirst = component === 'identity'
  const { init, proxy, volumes } = proxySpec(values, {
    how: isFirst ? 'container' : 'sidecar',
    containers,
    skippedPorts: API_PORTS,
    variables: controller.proxy ?? {},
    capabilities: { proxy: { drop: ['ALL'] } },
  })
  return {
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    ...(values.enablePodAntiAffinity && { affinity: { podAntiAffinity: apart(component) } }),
    automountServiceAccountToken: false,
    containers: isFirst ? [...containers, proxy] : containers,
    initContainers: isFirst ? [init] : [init, proxy],
    securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
    serviceAccountName: `linkerd-${component}`,
    volumes: [...controller.volumes, API_ACCESS, volumes.lock, volumes.token, volumes.certificate],
  }
}

/**
 * Returns the anti-affinity of a component's Pods. Two replicas are never on one node and, if possible, not in the same
 * zone either.
 */
function apart(component: string): object {
  const labelSelector = {
    matchExpressions: [{ key: COMPONENT, operator: 'In', values: [component] }],
  }
  return {
    preferredDuringSchedulingIgnoredDuringExecution: [
      {
        podAffinityTerm: { labelSelector, topologyKey: 'topology.kubernetes.io/zone' },
        weight: 100,
      },
    ],
    requiredDuringSchedulingIgnoredDuringExecution: [
      { labelSelector, topologyKey: 'kubernetes.io/hostname' },
    ],
  }
}

function containerOf(values: LinkerdValues, container: ServerContainer) {
  const ports = Object.entries(container.ports).map(([name, containerPort]) => ({
    containerPort,
    name,
  }))
  const admin = ports.find(({ name }) => name.endsWith('-admin'))?.containerPort ?? 0
  const { port, livePath } = container.probes ?? { port: admin, livePath: '/ping' }
  return {
    ...controllerContainer(values, container),
    ports,
    livenessProbe: {
      httpGet: { path: livePath, port },
      initialDelaySeconds: 10,
      timeoutSeconds: 1,
    },
    readinessProbe: { failureThreshold: 7, httpGet: { path: '/ready', port }, timeoutSeconds: 1 },
  }
}
