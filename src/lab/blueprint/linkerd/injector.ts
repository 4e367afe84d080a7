/** The component proxy-injector, a webhook that the API server calls for every new Pod and Service. */
import type { LinkerdCertificates } from './certificates.ts'
import { LOG_FLAGS } from './controller.ts'
import { controllerDeployment } from './deployment.ts'
import { COMPONENT } from './names.ts'
import { budget, role, serviceAccount, type Manifest } from './objects.ts'
import { LINKERD_NAMESPACE, type LinkerdValues } from './values.ts'
import { NOT_DISABLED, webhookObjects } from './webhook.ts'

const NAME = 'linkerd-proxy-injector'
const READ = ['list', 'get', 'watch']

export function injectorObjects(
  values: LinkerdValues,
  { trustAnchor, proxyInjector }: LinkerdCertificates,
): Manifest[] {
  return [
    serviceAccount('proxy-injector'),
    ...role('proxy-injector', {
      kind: 'ClusterRole',
      name: 'linkerd-linkerd-proxy-injector',
      rules: [
        { apiGroups: [''], resources: ['events'], verbs: ['create', 'patch'] },
        { apiGroups: [''], resources: ['namespaces', 'replicationcontrollers'], verbs: READ },
        { apiGroups: [''], resources: ['pods'], verbs: ['list', 'watch'] },
        {
          apiGroups: ['extensions', 'apps'],
          resources: ['deployments', 'replicasets', 'daemonsets', 'statefulsets'],
          verbs: READ,
        },
        { apiGroups: ['extensions', 'batch'], resources: ['cronjobs', 'jobs'], verbs: READ },
      ],
    }),
    ...budget(NAME, 'proxy-injector', values),
    controllerDeployment(values, {
      component: 'proxy-injector',
      containers: [
        {
          name: 'proxy-injector',
          args: [
            'proxy-injector',
            ...LOG_FLAGS,
            `-linkerd-namespace=${LINKERD_NAMESPACE}`,
            '-enable-pprof=false',
          ],
          ports: { 'proxy-injector': 8443, 'injector-admin': 9995 },
          resources: values.proxyInjectorResources,
          volumeMounts: [
            { mountPath: '/var/run/linkerd/config', name: 'config' },
            { mountPath: '/var/run/linkerd/identity/trust-roots', name: 'trust-roots' },
            { mountPath: '/var/run/linkerd/tls', name: 'tls', readOnly: true },
          ],
        },
      ],
      opaquePorts: '8443',
      trustAnchor,
      serves: [proxyInjector],
      volumes: [
        { name: 'config', configMap: { name: 'linkerd-config' } },
        { name: 'trust-roots', configMap: { name: 'linkerd-identity-trust-roots' } },
        { name: 'tls', secret: { secretName: `${NAME}-k8s-tls` } },
      ],
    }),
    ...webhookObjects(values, {
      kind: 'MutatingWebhookConfiguration',
      name: NAME,
      component: 'proxy-injector',
      port: 'proxy-injector',
      opaque: true,
      certificate: proxyInjector,
      rules: [
        {
          operations: ['CREATE'],
          apiGroups: [''],
          apiVersions: ['v1'],
          resources: ['pods', 'services'],
          scope: 'Namespaced',
        },
      ],
      more: {
        namespaceSelector: { matchExpressions: [NOT_DISABLED, NOT_OF_THE_SYSTEM] },
        objectSelector: { matchExpressions: [COMPONENT, 'linkerd.io/cni-resource'].map(without) },
        timeoutSeconds: 10,
      },
    }),
  ]
}

/**
 * Selects all namespaces except those of the system. Components without which a cluster cannot start must not depend on
 * a service mesh.
 */
const NOT_OF_THE_SYSTEM = {
  key: 'kubernetes.io/metadata.name',
  operator: 'NotIn',
  values: ['kube-system', 'cert-manager'],
}
/**
 * Selects objects without this label. Linkerd's own Pods have such a label, so that the injector is not called for
 * them: they must be able to start without it. Only the chart has this selector. `linkerd install` leaves it out, and
 * relies on the label of Linkerd's namespace.
 */
const without = (key: string) => ({ key, operator: 'DoesNotExist' })
