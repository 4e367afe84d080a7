/**
 * The component destination. It tells proxies where to send requests, and validates the routes and policies that users
 * write. It consists of three containers in one Pod.
 */
import type { LinkerdCertificates } from './certificates.ts'
import { LOG_FLAGS } from './controller.ts'
import { controllerDeployment } from './deployment.ts'
import { labelsOf, PART_OF_LINKERD } from './names.ts'
import { budget, role, service, serviceAccount, type Manifest } from './objects.ts'
import { LINKERD_NAMESPACE, type LinkerdValues } from './values.ts'
import { webhookObjects } from './webhook.ts'

const READ = ['list', 'get', 'watch']
const ROUTES = ['httproutes', 'grpcroutes', 'tlsroutes', 'tcproutes']
const POLICIES = [
  'authorizationpolicies',
  'httplocalratelimitpolicies',
  'httproutes',
  'meshtlsauthentications',
  'networkauthentications',
  'servers',
  'serverauthorizations',
  'egressnetworks',
]
const statusOf = (resources: readonly string[]) => resources.map((each) => `${each}/status`)

export function destinationObjects(
  values: LinkerdValues,
  certificates: LinkerdCertificates,
): Manifest[] {
  return [
    serviceAccount('destination'),
    ...roles(),
    service('linkerd-dst', 'destination', { name: 'grpc', port: 8086 }),
    service('linkerd-dst-headless', 'destination', { name: 'grpc', port: 8086, headless: true }),
    service('linkerd-policy', 'destination', { name: 'grpc', port: 8090, headless: true }),
    ...budget('linkerd-dst', 'destination', values),
    deployment(values, certificates),
    ...validators(values, certificates),
  ]
}

function roles(): Manifest[] {
  const labels = { ...PART_OF_LINKERD, ...labelsOf('destination') }
  return [
    ...role('destination', {
      kind: 'ClusterRole',
      name: 'linkerd-linkerd-destination',
      rules: [
        { apiGroups: ['apps'], resources: ['replicasets'], verbs: READ },
        { apiGroups: ['batch'], resources: ['jobs'], verbs: READ },
        { apiGroups: [''], resources: ['pods', 'endpoints', 'services', 'nodes'], verbs: READ },
        { apiGroups: ['linkerd.io'], resources: ['serviceprofiles'], verbs: READ },
        { apiGroups: ['workload.linkerd.io'], resources: ['externalworkloads'], verbs: READ },
        {
          apiGroups: ['coordination.k8s.io'],
          resources: ['leases'],
          verbs: ['create', 'get', 'update', 'patch'],
        },
        {
          apiGroups: ['discovery.k8s.io'],
          resources: ['endpointslices'],
          verbs: [...READ, 'create', 'update', 'patch', 'delete'],
        },
      ],
    }),
    ...role('destination', {
      kind: 'ClusterRole',
      name: 'linkerd-policy',
      binding: 'linkerd-destination-policy',
      labels,
      rules: [
        { apiGroups: [''], resources: ['pods'], verbs: READ },
        { apiGroups: ['apps'], resources: ['deployments'], verbs: ['get'] },
        { apiGroups: ['policy.linkerd.io'], resources: POLICIES, verbs: READ },
        { apiGroups: ['gateway.networking.k8s.io'], resources: ROUTES, verbs: READ },
        {
          apiGroups: ['policy.linkerd.io'],
          resources: statusOf(['httproutes', 'httplocalratelimitpolicies', 'egressnetworks']),
          verbs: ['patch'],
        },
        { apiGroups: ['gateway.networking.k8s.io'], resources: statusOf(ROUTES), verbs: ['patch'] },
        { apiGroups: ['workload.linkerd.io'], resources: ['externalworkloads'], verbs: READ },
        {
          apiGroups: ['coordination.k8s.io'],
          resources: ['leases'],
          verbs: ['create', 'get', 'patch'],
        },
      ],
    }),
    ...role('destination', {
      kind: 'Role',
      name: 'remote-discovery',
      binding: 'linkerd-destination-remote-discovery',
      labels,
      rules: [{ apiGroups: [''], resources: ['secrets'], verbs: READ }],
    }),
  ]
}

function validators(
  values: LinkerdValues,
  { profileValidator, policyValidator }: LinkerdCertificates,
): Manifest[] {
  const kind = 'ValidatingWebhookConfiguration'
  const onWrite = (
    group: string,
    apiVersions: readonly string[],
    resources: readonly string[],
  ) => ({
    operations: ['CREATE', 'UPDATE'],
    apiGroups: [group],
    apiVersions,
    resources,
  })
  return [
    ...webhookObjects(values, {
      kind,
      name: 'linkerd-sp-validator',
      component: 'destination',
      port: 'sp-validator',
      certificate: profileValidator,
      rules: [onWrite('linkerd.io', ['v1alpha1', 'v1alpha2'], ['serviceprofiles'])],
    }),
    ...webhookObjects(values, {
      kind,
      name: 'linkerd-policy-validator',
      component: 'destination',
      port: 'policy-https',
      certificate: policyValidator,
      rules: [
        onWrite('policy.linkerd.io', ['*'], POLICIES),
        onWrite('gateway.networking.k8s.io', ['*'], ROUTES),
      ],
    }),
  ]
}

function deployment(values: LinkerdValues, certificates: LinkerdCertificates): Manifest {
  const keepAlive = { interval: { seconds: 10 }, timeout: { seconds: 3 }, while_idle: true }
  const tls = (name: string) => [{ mountPath: '/var/run/linkerd/tls', name, readOnly: true }]
  return controllerDeployment(values, {
    component: 'destination',
    trustAnchor: certificates.trustAnchor,
    serves: [certificates.profileValidator, certificates.policyValidator],
    proxy: { DESTINATION_SVC_ADDR: 'localhost.:8086', POLICY_SVC_ADDR: 'localhost.:8090' },
    containers: [
      {
        name: 'destination',
        args: [
          'destination',
          '-addr=:8086',
          `-controller-namespace=${LINKERD_NAMESPACE}`,
          '-outbound-transport-mode=transport-header',
          '-enable-h2-upgrade=true',
          ...LOG_FLAGS,
          '-enable-endpoint-slices=true',
          `-cluster-domain=${values.clusterDomain}`,
          `-identity-trust-domain=${values.clusterDomain}`,
          `-default-opaque-ports=${values.proxy.opaquePorts}`,
          '-enable-ipv6=false',
          '-enable-pprof=false',
          `--meshed-http2-client-params=${JSON.stringify({ keep_alive: keepAlive })}`,
        ],
        ports: { 'dest-grpc': 8086, 'dest-admin': 9996 },
        resources: values.destinationResources,
      },
      {
        name: 'sp-validator',
        args: ['sp-validator', ...LOG_FLAGS, '-enable-pprof=false'],
        ports: { 'sp-validator': 8443, 'spval-admin': 9997 },
        resources: values.spValidatorResources,
        volumeMounts: tls('sp-tls'),
      },
      {
        name: 'policy',
        command: ['/linkerd-policy-controller'],
        args: [
          '--admin-addr=0.0.0.0:9990',
          `--control-plane-namespace=${LINKERD_NAMESPACE}`,
          '--grpc-addr=0.0.0.0:8090',
          '--server-addr=0.0.0.0:9443',
          '--server-tls-key=/var/run/linkerd/tls/tls.key',
          '--server-tls-certs=/var/run/linkerd/tls/tls.crt',
          `--cluster-networks=${values.clusterNetworks}`,
          `--identity-domain=${values.clusterDomain}`,
          `--cluster-domain=${values.clusterDomain}`,
          '--default-policy=all-unauthenticated',
          '--log-level=info',
          '--log-format=plain',
          `--default-opaque-ports=${values.proxy.opaquePorts}`,
          '--global-egress-network-namespace=linkerd-egress',
          '--probe-networks=0.0.0.0/0,::/0',
        ],
        ports: { 'policy-grpc': 8090, 'policy-admin': 9990, 'policy-https': 9443 },
        probes: { port: 'policy-admin', livePath: '/live' },
        volumeMounts: tls('policy-tls'),
      },
    ],
    volumes: [
      { name: 'sp-tls', secret: { secretName: 'linkerd-sp-validator-k8s-tls' } },
      { name: 'policy-tls', secret: { secretName: 'linkerd-policy-validator-k8s-tls' } },
    ],
  })
}
