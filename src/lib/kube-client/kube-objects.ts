/**
 * Types of Kubernetes objects as they are sent over the network. The types of `@kubernetes/client-node` describe the
 * output of its own deserializer, in which times are `Date` objects. This client reads plain JSON, in which times are
 * strings.
 */
import type {
  CoreV1Event,
  V1CertificateSigningRequest,
  V1ConfigMap,
  V1Container,
  V1ContainerState,
  V1ContainerStatus,
  V1DownwardAPIVolumeFile,
  V1EnvVar,
  V1EphemeralContainer,
  V1KeyToPath,
  V1Lease,
  V1Node,
  V1NodeCondition,
  V1NodeSelector,
  V1PersistentVolume,
  V1PersistentVolumeClaim,
  V1Pod,
  V1PodCondition,
  V1PodStatus,
  V1Probe,
  V1ResourceFieldSelector,
  V1Secret,
  V1Service,
  V1StorageClass,
  V1SubjectAccessReview,
  V1TokenReview,
  V1Volume,
  V1VolumeMount,
  V1VolumeProjection,
} from '@kubernetes/client-node'

/** `T` with every `Date` replaced by the RFC 3339 string that JSON contains. */
type AsJson<T> = T extends Date
  ? string
  : T extends readonly (infer Item)[]
    ? AsJson<Item>[]
    : T extends object
      ? { [Key in keyof T]: AsJson<T[Key]> }
      : T

export type KubePod = AsJson<V1Pod>
export type KubePodStatus = AsJson<V1PodStatus>
export type KubePodCondition = AsJson<V1PodCondition>
export type KubeContainer = AsJson<V1Container>
export type KubeContainerState = AsJson<V1ContainerState>
export type KubeContainerStatus = AsJson<V1ContainerStatus>
export type KubeEphemeralContainer = AsJson<V1EphemeralContainer>
export type KubeEnvVar = AsJson<V1EnvVar>
export type KubeProbe = AsJson<V1Probe>
export type KubeNode = AsJson<V1Node>
export type KubeNodeCondition = AsJson<V1NodeCondition>
export type KubeLease = AsJson<V1Lease>
export type KubeEvent = AsJson<CoreV1Event>
export type KubeConfigMap = AsJson<V1ConfigMap>
export type KubeSecret = AsJson<V1Secret>
export type KubeService = AsJson<V1Service>
export type KubeSigningRequest = AsJson<V1CertificateSigningRequest>
export type KubeSubjectAccessReview = AsJson<V1SubjectAccessReview>
export type KubeTokenReview = AsJson<V1TokenReview>
export type KubeClaim = AsJson<V1PersistentVolumeClaim>
export type KubePersistentVolume = AsJson<V1PersistentVolume>
export type KubeStorageClass = AsJson<V1StorageClass>
export type KubeNodeSelector = AsJson<V1NodeSelector>
export type KubeVolume = AsJson<V1Volume>
export type KubeVolumeMount = AsJson<V1VolumeMount>
export type KubeVolumeProjection = AsJson<V1VolumeProjection>
export type KubeKeyToPath = AsJson<V1KeyToPath>
export type KubeDownwardFile = AsJson<V1DownwardAPIVolumeFile>
export type KubeResourceField = AsJson<V1ResourceFieldSelector>
