/**
 * Computes the proxy injector's response to the API server. The response is a patch that adds the proxy, or no patch.
 * The decision is the same as that of Linkerd's own injector: https://linkerd.io/docs/features/proxy-injection/. This
 * file must not import packages, because the labs' injector runs it on a node with Node.js alone.
 */
import {
  checksumOf,
  CONTROL_PLANE_NS,
  CREATED_BY,
  INJECT,
  OPAQUE_PORTS,
  PROXY_VERSION,
  TRUST_ROOT,
  WORKLOAD_NS,
} from './names.ts'
import {
  INIT_CONTAINER,
  PROXY_CONTAINER,
  proxySpec,
  SKIPPED_PORTS,
  type ContainerPart,
} from './proxy.ts'
import { LINKERD_NAMESPACE, type LinkerdValues } from './values.ts'

type Texts = Readonly<Record<string, string>>

/** The fields of a Pod or Service that the decision needs. */
export interface Candidate {
  readonly metadata?: {
    readonly name?: string
    readonly generateName?: string
    readonly annotations?: Texts
    readonly labels?: Texts
    readonly ownerReferences?: readonly { readonly kind: string; readonly name: string }[]
  }
  readonly spec?: {
    readonly hostNetwork?: boolean
    readonly containers?: readonly ContainerPart[]
    readonly initContainers?: readonly ContainerPart[]
    readonly volumes?: readonly object[]
    /** Ports of a Service; a Pod does not have this field. */
    readonly ports?: readonly {
      readonly port: number
      readonly targetPort?: number | string
    }[]
  }
}

export interface Question {
  readonly kind: string
  readonly namespace: string
  readonly object: Candidate
  /** Annotations of the object's namespace. */
  readonly around: Texts
  /** The mesh's trust anchors, in PEM. */
  readonly trustAnchors: string
}

interface Operation {
  readonly op: 'add'
  /** Path in the object, as a JSON Pointer. */
  readonly path: string
  readonly value: unknown
}

export interface Decision {
  /** Changes to the object. The list is empty if the object is not changed. */
  readonly patch: readonly Operation[]
  /** The reason why no proxy is added. Null if a proxy is added. */
  readonly skipped: string | null
}

export function decide(question: Question, values: LinkerdValues): Decision {
  const skipped = whyNot(question)
  const { object } = question
  const ports = object.metadata?.annotations?.[OPAQUE_PORTS] ?? opaquePorts(question, values)
  const opaque: Texts = ports ? { [OPAQUE_PORTS]: ports } : {}
  if (skipped === null) return { patch: injected(question, values, opaque), skipped }
  return { patch: additions('annotations', object.metadata?.annotations, opaque), skipped }
}

const SWITCHES: Readonly<Record<string, 'on' | 'off'>> = {
  enabled: 'on',
  ingress: 'on',
  disabled: 'off',
}

/**
 * Returns the reason why an object gets no proxy, or null. A Pod's own annotation takes precedence over its
 * namespace's.
 */
function whyNot({ kind, object, around }: Question): string | null {
  if (kind !== 'Pod') return `a ${kind} has no proxy`
  const { spec, metadata } = object
  if (spec?.hostNetwork) return 'hostNetwork is enabled'
  if (hasProxy(spec)) return 'there is a sidecar already'
  const ofNamespace = around[INJECT]
  const ofPod = metadata?.annotations?.[INJECT]
  const unknown = [ofNamespace, ofPod].find((value) => value && !SWITCHES[value])
  if (unknown) return `${INJECT} does not accept the value "${unknown}"`
  const decisive = ofPod ? ofPod : ofNamespace
  if (!decisive) return `neither the Pod nor its namespace has the annotation ${INJECT}: enabled`
  return SWITCHES[decisive] === 'on' ? null : `the annotation ${INJECT} is ${decisive}`
}

function containersOf(spec: Candidate['spec']): readonly ContainerPart[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
}

function hasProxy(spec: Candidate['spec']): boolean {
  return containersOf(spec).some(
    ({ name, image }) =>
      name === PROXY_CONTAINER ||
      name === INIT_CONTAINER ||
      image?.startsWith('cr.l5d.io/linkerd/proxy:') === true,
  )
}

function injected(
  { namespace, object, around, trustAnchors }: Question,
  values: LinkerdValues,
  opaque: Texts,
): Operation[] {
  const { metadata, spec } = object
  const mode = metadata?.annotations?.[INJECT] || (around[INJECT] ?? '')
  const capabilities = spec?.containers?.[0]?.securityContext?.capabilities
  const { init, proxy, volumes } = proxySpec(values, {
    how: 'sidecar',
    containers: containersOf(spec),
    skippedPorts: SKIPPED_PORTS,
    variables: {
      INGRESS_MODE: mode === 'ingress' ? 'true' : undefined,
      INBOUND_PORTS_DISABLE_PROTOCOL_DETECTION: opaque[OPAQUE_PORTS] ?? values.proxy.opaquePorts,
      IDENTITY_TRUST_ANCHORS: `${trustAnchors.trim()}\n`,
    },
    capabilities: { proxy: capabilities, init: capabilities },
  })
  const list = (path: string, is: readonly object[] | undefined): Operation[] =>
    is && is.length > 0 ? [] : [{ op: 'add', path, value: [] }]
  return [
    ...additions('annotations', metadata?.annotations, {
      [CREATED_BY]: `linkerd/proxy-injector ${values.linkerdVersion}`,
      [INJECT]: mode,
      [PROXY_VERSION]: values.linkerdVersion,
      [TRUST_ROOT]: checksumOf(trustAnchors),
      ...opaque,
    }),
    ...additions('labels', metadata?.labels, {
      [CONTROL_PLANE_NS]: LINKERD_NAMESPACE,
      [WORKLOAD_NS]: namespace,
      ...workload(metadata),
    }),
    ...list('/spec/volumes', spec?.volumes),
    ...Object.values(volumes).map((value) => ({
      op: 'add' as const,
      path: '/spec/volumes/-',
      value,
    })),
    ...list('/spec/initContainers', spec?.initContainers),
    // The proxy's two containers come before all other init containers, which may need the proxy for their connections.
    { op: 'add', path: '/spec/initContainers/0', value: init },
    { op: 'add', path: '/spec/initContainers/1', value: proxy },
  ]
}

/** Returns the label that names the Pod's owner, for example `linkerd.io/proxy-deployment: web`. */
function workload(metadata: Candidate['metadata']): Texts {
  const owner = metadata?.ownerReferences?.[0]
  if (!owner) return {}
  const hash = metadata?.labels?.['pod-template-hash']
  // The name of a Deployment's ReplicaSet consists of the Deployment's name and the hash of the Pod template.
  const deployed = owner.kind === 'ReplicaSet' && hash && owner.name.endsWith(`-${hash}`)
  return deployed
    ? { 'linkerd.io/proxy-deployment': owner.name.slice(0, -hash.length - 1) }
    : { [`linkerd.io/proxy-${owner.kind.toLowerCase()}`]: owner.name }
}

function additions(
  of: 'annotations' | 'labels',
  before: Texts | undefined,
  wanted: Texts,
): Operation[] {
  const missing = Object.entries(wanted).filter(([key, value]) => before?.[key] !== value)
  if (missing.length === 0) return []
  const path = `/metadata/${of}`
  return [
    ...(before ? [] : [{ op: 'add' as const, path, value: {} }]),
    ...missing.map(([key, value]) => ({
      op: 'add' as const,
      path: `${path}/${pointer(key)}`,
      value,
    })),
  ]
}

/** Escapes a key for use in a JSON Pointer, RFC 6901. */
function pointer(key: string): string {
  return key.replaceAll('~', '~0').replaceAll('/', '~1')
}

/**
 * Returns an object's opaque ports, whose protocols begin with a message from the server: the namespace's list, if there
 * is one; otherwise those of the object's own ports that are also in the default list.
 */
function opaquePorts({ kind, object, around }: Question, { proxy }: LinkerdValues): string {
  const given = around[OPAQUE_PORTS]
  if (given) return given
  const known = proxy.opaquePorts.split(',')
  const { spec } = object
  const used =
    kind === 'Pod'
      ? containersOf(spec)
          .flatMap(({ ports = [] }) => ports)
          .map(({ containerPort }) => String(containerPort))
          .filter((port) => known.includes(port))
      : (spec?.ports ?? [])
          .filter(({ port, targetPort }) => known.includes(String(targetPort ?? port)))
          .map(({ port }) => String(port))
  return used.join()
}
