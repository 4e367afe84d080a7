/**
 * Creates the parts that the injector adds to a meshed Pod: the init container, the proxy as a native sidecar, and
 * their volumes.
 */
import { proxyEnvironment, type Variables } from './proxy-environment.ts'
import { resourcesOf, type LinkerdValues } from './values.ts'

export const PROXY_CONTAINER = 'linkerd-proxy'
export const INIT_CONTAINER = 'linkerd-init'
const XTABLES_VOLUME = 'linkerd-proxy-init-xtables-lock'
const END_ENTITY_VOLUME = 'linkerd-identity-end-entity'
const TOKEN_VOLUME = 'linkerd-identity-token'

/** The fields of a Pod's own container that matter for its proxy. */
export interface ContainerPart {
  readonly name: string
  readonly image?: string
  readonly ports?: readonly { readonly containerPort: number }[]
  readonly livenessProbe?: Probe
  readonly readinessProbe?: Probe
  readonly securityContext?: { readonly capabilities?: Capabilities }
}
interface Probe {
  readonly httpGet?: { readonly port: number | string }
}
interface Capabilities {
  readonly add?: readonly string[]
  readonly drop?: readonly string[]
}

/** What depends on the Pod that gets the proxy. */
interface MeshedPod {
  /** How the proxy runs: as a `sidecar`, which is an init container that keeps running, or as a regular `container`. */
  readonly how: 'sidecar' | 'container'
  readonly containers: readonly ContainerPart[]
  /** Connections to these ports do not pass the proxy. */
  readonly skippedPorts: string
  readonly variables: Variables
  readonly capabilities: {
    readonly proxy?: Capabilities | undefined
    readonly init?: Capabilities | undefined
  }
}

/** Ports that bypass an application's proxy in both directions. */
export const SKIPPED_PORTS = '4567,4568'
/** The init container needs these capabilities to write its iptables rules. */
const FOR_IPTABLES = ['NET_ADMIN', 'NET_RAW']

export function proxySpec(values: LinkerdValues, pod: MeshedPod) {
  return { init: initContainer(values, pod), proxy: proxyContainer(values, pod), volumes: VOLUMES }
}

function imageOf({ proxy, linkerdVersion }: LinkerdValues): string {
  return `${proxy.image.name}:${linkerdVersion}`
}

/** Returns the init container, which redirects the Pod's connections through the proxy. */
function initContainer(values: LinkerdValues, { skippedPorts, capabilities }: MeshedPod): object {
  const { add = [], drop = [] } = capabilities.init ?? {}
  const dropped = drop.filter((name) => !FOR_IPTABLES.includes(name))
  const { ports, uid, resources } = values.proxy
  return {
    name: INIT_CONTAINER,
    image: imageOf(values),
    imagePullPolicy: 'IfNotPresent',
    command: ['/usr/lib/linkerd/linkerd2-proxy-init'],
    args: [
      ...['--firewall-bin-path', 'iptables-nft', '--firewall-save-bin-path', 'iptables-nft-save'],
      ...['--ipv6=false'],
      ...['--incoming-proxy-port', String(ports.inbound)],
      ...['--outgoing-proxy-port', String(ports.outbound)],
      ...['--proxy-uid', String(uid)],
      ...['--inbound-ports-to-ignore', `${ports.control},${ports.admin},${SKIPPED_PORTS}`],
      ...['--outbound-ports-to-ignore', skippedPorts],
    ],
    ...resourcesOf(resources),
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: {
        add: [...FOR_IPTABLES, ...add],
        ...(dropped.length > 0 && { drop: dropped }),
      },
      privileged: false,
      readOnlyRootFilesystem: true,
      runAsGroup: 65534,
      runAsNonRoot: true,
      runAsUser: 65534,
      seccompProfile: { type: 'RuntimeDefault' },
    },
    terminationMessagePolicy: 'FallbackToLogsOnError',
    volumeMounts: [{ mountPath: '/run', name: XTABLES_VOLUME }],
  }
}

function proxyContainer(values: LinkerdValues, pod: MeshedPod): object {
  const { how, containers, variables, capabilities } = pod
  const { ports, uid, resources } = values.proxy
  return {
    name: PROXY_CONTAINER,
    image: imageOf(values),
    imagePullPolicy: 'IfNotPresent',
    env: proxyEnvironment(values, { INBOUND_PORTS: inboundPorts(containers), ...variables }),
    ports: [
      { containerPort: ports.inbound, name: 'linkerd-proxy' },
      { containerPort: ports.admin, name: 'linkerd-admin' },
    ],
    livenessProbe: {
      httpGet: { path: '/live', port: ports.admin },
      initialDelaySeconds: 10,
      timeoutSeconds: 1,
    },
    readinessProbe: {
      httpGet: { path: '/ready', port: ports.admin },
      initialDelaySeconds: 2,
      timeoutSeconds: 1,
    },
    ...(how === 'sidecar' && {
      restartPolicy: 'Always',
      // Containers that come after the sidecar start only when this probe has succeeded.
      startupProbe: {
        httpGet: { path: '/ready', port: ports.admin },
        periodSeconds: 1,
        failureThreshold: 120,
      },
    }),
    ...resourcesOf(resources),
    securityContext: {
      allowPrivilegeEscalation: false,
      ...(capabilities.proxy && { capabilities: capabilities.proxy }),
      readOnlyRootFilesystem: true,
      runAsNonRoot: true,
      runAsUser: uid,
      seccompProfile: { type: 'RuntimeDefault' },
    },
    terminationMessagePolicy: 'FallbackToLogsOnError',
    volumeMounts: [
      { mountPath: '/var/run/linkerd/identity/end-entity', name: END_ENTITY_VOLUME },
      { mountPath: '/var/run/secrets/tokens', name: TOKEN_VOLUME },
    ],
  }
}

/** Returns the ports that the containers declare or have probed, sorted as text. */
function inboundPorts(containers: readonly ContainerPart[]): string {
  const all = containers.flatMap(({ ports = [], livenessProbe, readinessProbe }) => [
    ...ports.map(({ containerPort }) => containerPort),
    livenessProbe?.httpGet?.port,
    readinessProbe?.httpGet?.port,
  ])
  return [...new Set(all.filter((port) => typeof port === 'number').map(String))].sort().join()
}

/**
 * The token of the Pod's ServiceAccount that the proxy shows to Linkerd's component identity. In return, this component
 * signs the proxy's certificate.
 */
const TOKEN = { path: TOKEN_VOLUME, expirationSeconds: 86_400, audience: 'identity.l5d.io' }
const VOLUMES = {
  lock: { name: XTABLES_VOLUME, emptyDir: {} },
  certificate: { name: END_ENTITY_VOLUME, emptyDir: { medium: 'Memory' } },
  token: { name: TOKEN_VOLUME, projected: { sources: [{ serviceAccountToken: TOKEN }] } },
}
