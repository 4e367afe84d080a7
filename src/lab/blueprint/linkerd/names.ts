/** Labels and annotations that Linkerd uses, and the metadata of its control plane's objects. */
import { createHash } from 'node:crypto'
import { LINKERD_NAMESPACE, LINKERD_VERSION } from './values.ts'

export const INJECT = 'linkerd.io/inject'
export const CREATED_BY = 'linkerd.io/created-by'
export const COMPONENT = 'linkerd.io/control-plane-component'
export const CONTROL_PLANE_NS = 'linkerd.io/control-plane-ns'
export const WORKLOAD_NS = 'linkerd.io/workload-ns'
export const OPAQUE_PORTS = 'config.linkerd.io/opaque-ports'
export const PROXY_VERSION = 'linkerd.io/proxy-version'
/** Annotation of a Pod: the checksum of the trust anchors with which its proxy has started. */
export const TRUST_ROOT = 'linkerd.io/trust-root-sha256'
/**
 * Label of a namespace. If its value is `disabled`, the API server does not call Linkerd's webhooks for this namespace.
 */
export const ADMISSION_WEBHOOKS = 'config.linkerd.io/admission-webhooks'

export type Component = 'identity' | 'destination' | 'proxy-injector' | 'heartbeat' | 'controller'

export const OF_CONTROL_PLANE = { [CONTROL_PLANE_NS]: LINKERD_NAMESPACE }
export const PART_OF_LINKERD = { 'app.kubernetes.io/part-of': 'Linkerd' }

export function labelsOf(component: Component): Record<string, string> {
  return { [COMPONENT]: component, ...OF_CONTROL_PLANE }
}

export const checksumOf = (text: string) => createHash('sha256').update(text).digest('hex')

/** Annotation of the objects that `linkerd install` creates. */
export const BY_CLI = { [CREATED_BY]: `linkerd/cli ${LINKERD_VERSION}` }

/** Returns the metadata of an object that belongs to `component` and is in Linkerd's namespace. */
export function metadataOf(name: string, component: Component) {
  return { name, namespace: LINKERD_NAMESPACE, labels: labelsOf(component), annotations: BY_CLI }
}

/** Returns the metadata of a component's Deployment or CronJob. */
export function workloadMetadataOf(component: Component) {
  const metadata = metadataOf(`linkerd-${component}`, component)
  const labels = {
    'app.kubernetes.io/name': component,
    ...PART_OF_LINKERD,
    'app.kubernetes.io/version': LINKERD_VERSION,
    ...metadata.labels,
  }
  return { ...metadata, labels }
}
