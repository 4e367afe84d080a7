/** Finds fields of a Pod's spec that make the kubelet refuse the Pod, because containers are processes on a node. */
import type { KubeContainer, KubePod, KubeVolume } from '../../../lib/kube-client/index.ts'
import type { ImageTable } from '../runtime/images.ts'

const VOLUMES = new Set([
  'hostPath',
  'emptyDir',
  'configMap',
  'secret',
  'downwardAPI',
  'projected',
  'persistentVolumeClaim',
])
const PROJECTIONS = new Set(['configMap', 'secret', 'downwardAPI', 'serviceAccountToken'])
const PROFILES = ['seccompProfile', 'appArmorProfile'] as const
/** Resources that Kubernetes itself defines. All others are extended resources, which a lab's nodes do not have. */
const COUNTED = /^(cpu|memory|ephemeral-storage|hugepages-.+|pods)$/

/** Beginning of the names of images that may be privileged in kube-system, as kube-proxy is. */
const SYSTEM_IMAGES = 'registry.k8s.io/'

/** Says in a sentence why no process may run for this Pod. Null if a process may run. */
export function refusal(pod: KubePod, images: ImageTable): string | null {
  const { spec } = pod
  const all = containersOf(pod)
  const isSystem = pod.metadata?.namespace === 'kube-system'
  const isOwn = (image: string) => isSystem && image.startsWith(SYSTEM_IMAGES) && images(image)
  const privileged = all.find(
    ({ securityContext, image = '' }) => securityContext?.privileged === true && !isOwn(image),
  )
  if (privileged)
    return `container ${privileged.name} is privileged, which nodes of a lab do not support`
  // A Pod in the node's own network may set hostPort, because all its ports are on the node anyway.
  const published = spec?.hostNetwork
    ? undefined
    : all.flatMap(({ ports }) => ports ?? []).find(({ hostPort }) => hostPort)
  if (published)
    return `the Pod sets hostPort ${published.hostPort}, which nodes of a lab do not support: use kubectl port-forward, or hostNetwork`
  for (const volume of spec?.volumes ?? []) {
    const why = volumeRefusal(volume)
    if (why) return `volume ${volume.name} is ${why}, and nodes of a lab cannot mount it`
  }
  const block = all.find(({ volumeDevices = [] }) => volumeDevices.length > 0)
  if (block) return `container ${block.name} needs a block device, and nodes of a lab have none`
  for (const { name, resources } of all) {
    const wanted = Object.keys({ ...resources?.limits, ...resources?.requests })
    const device = wanted.find((resource) => !COUNTED.test(resource))
    if (device) return `container ${name} requests ${device}, and nodes of a lab have no devices`
  }
  for (const kind of PROFILES) {
    const asking = all.find((each) => profileType(pod, each, kind) === 'Localhost')
    if (asking) return `container ${asking.name} uses a ${kind} from its node, which has none`
  }
  if (spec?.resourceClaims?.length) return 'the Pod claims devices, and nodes of a lab have none'
  if (spec?.runtimeClassName)
    return `runtimeClassName ${spec.runtimeClassName} asks for a container runtime that the lab does not have`
  if (spec?.os?.name && spec.os.name !== 'linux')
    return `the Pod needs ${spec.os.name}, but nodes of a lab run Linux`
  return null
}

/** Returns the type of a container's profile. The container's own profile takes precedence over the Pod's. */
function profileType(
  { spec }: KubePod,
  { securityContext }: KubeContainer,
  kind: (typeof PROFILES)[number],
): string | undefined {
  return (securityContext?.[kind] ?? spec?.securityContext?.[kind])?.type
}

function volumeRefusal(volume: KubeVolume): string | null {
  const kind = Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir'
  if (!VOLUMES.has(kind)) return `of the kind ${kind}`
  for (const source of volume.projected?.sources ?? []) {
    const [projection = ''] = Object.keys(source)
    if (!PROJECTIONS.has(projection)) return `a projection of ${projection}`
  }
  return null
}

function containersOf({ spec }: KubePod): readonly KubeContainer[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
}
