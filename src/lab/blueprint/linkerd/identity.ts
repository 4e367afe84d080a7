/** The component identity. It signs the certificates of proxies with the issuer's key. */
import type { LinkerdCertificates } from './certificates.ts'
import { LOG_FLAGS } from './controller.ts'
import { controllerDeployment } from './deployment.ts'
import { metadataOf } from './names.ts'
import { base64, budget, role, service, serviceAccount, type Manifest } from './objects.ts'
import { LINKERD_NAMESPACE, type LinkerdValues } from './values.ts'

export function identityObjects(
  values: LinkerdValues,
  { trustAnchor, issuer }: LinkerdCertificates,
): Manifest[] {
  return [
    serviceAccount('identity'),
    ...role('identity', {
      kind: 'ClusterRole',
      name: 'linkerd-linkerd-identity',
      rules: [
        { apiGroups: ['authentication.k8s.io'], resources: ['tokenreviews'], verbs: ['create'] },
        { apiGroups: [''], resources: ['events'], verbs: ['create', 'patch'] },
      ],
    }),
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: metadataOf('linkerd-identity-issuer', 'identity'),
      data: { 'crt.pem': base64(issuer.cert), 'key.pem': base64(issuer.key) },
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: metadataOf('linkerd-identity-trust-roots', 'identity'),
      data: { 'ca-bundle.crt': trustAnchor.trim() },
    },
    service('linkerd-identity', 'identity', { name: 'grpc', port: 8080 }),
    service('linkerd-identity-headless', 'identity', { name: 'grpc', port: 8080, headless: true }),
    ...budget('linkerd-identity', 'identity', values),
    controllerDeployment(values, {
      component: 'identity',
      trustAnchor,
      proxy: { INBOUND_PORTS_REQUIRE_TLS: '8080', IDENTITY_SVC_ADDR: 'localhost.:8080' },
      containers: [
        {
          name: 'identity',
          args: [
            'identity',
            ...LOG_FLAGS,
            `-controller-namespace=${LINKERD_NAMESPACE}`,
            `-identity-trust-domain=${values.clusterDomain}`,
            '-identity-issuance-lifetime=24h0m0s',
            '-identity-clock-skew-allowance=20s',
            '-identity-scheme=linkerd.io/tls',
            '-enable-pprof=false',
            '-kube-apiclient-qps=100',
            '-kube-apiclient-burst=200',
          ],
          withoutProxy: 'the proxy needs a certificate from this container',
          ports: { 'ident-grpc': 8080, 'ident-admin': 9990 },
          resources: values.identityResources,
          volumeMounts: [
            { mountPath: '/var/run/linkerd/identity/issuer', name: 'identity-issuer' },
            { mountPath: '/var/run/linkerd/identity/trust-roots/', name: 'trust-roots' },
          ],
        },
      ],
      volumes: [
        { name: 'identity-issuer', secret: { secretName: 'linkerd-identity-issuer' } },
        { name: 'trust-roots', configMap: { name: 'linkerd-identity-trust-roots' } },
      ],
    }),
  ]
}
