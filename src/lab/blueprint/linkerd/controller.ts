/** What all containers of the image `controller` have in common: those of the Deployments, and the heartbeat's. */
import { resourcesOf, type LinkerdValues, type ResourceValues } from './values.ts'

export interface ControllerContainer {
  readonly name: string
  readonly command?: readonly string[]
  readonly args: readonly string[]
  /** Why the program must not wait for a proxy in its Pod. */
  readonly withoutProxy?: string
  readonly resources?: ResourceValues
  readonly volumeMounts?: readonly object[]
}

export const LOG_FLAGS = ['-log-level=info', '-log-format=plain']

/**
 * The volume with the credentials for the API. Kubernetes would mount it automatically, but the Pod has turned that
 * off.
 */
export const API_ACCESS = {
  name: 'kube-api-access',
  projected: {
    defaultMode: 0o644,
    sources: [
      { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
      { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
      {
        downwardAPI: {
          items: [
            { path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } },
          ],
        },
      },
    ],
  },
}

export function controllerContainer(values: LinkerdValues, container: ControllerContainer) {
  const { name, command, args, withoutProxy, resources, volumeMounts = [] } = container
  return {
    name,
    image: `${values.controllerImage}:${values.linkerdVersion}`,
    imagePullPolicy: 'IfNotPresent',
    ...(command && { command }),
    args,
    ...(withoutProxy && { env: [{ name: 'LINKERD_DISABLED', value: withoutProxy }] }),
    ...(resources && resourcesOf(resources)),
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      readOnlyRootFilesystem: true,
      runAsNonRoot: true,
      runAsUser: values.controllerUID,
      seccompProfile: { type: 'RuntimeDefault' },
    },
    volumeMounts: [
      ...volumeMounts,
      {
        mountPath: '/var/run/secrets/kubernetes.io/serviceaccount',
        name: API_ACCESS.name,
        readOnly: true,
      },
    ],
  }
}
