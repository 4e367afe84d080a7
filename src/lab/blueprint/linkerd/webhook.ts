/**
 * Creates the objects of a webhook: its certificate, its Service, and the configuration that makes API servers call it.
 */
import type { PemPair } from '../certificates.ts'
import { ADMISSION_WEBHOOKS, labelsOf, metadataOf, type Component } from './names.ts'
import { base64, service, type Manifest } from './objects.ts'
import { LINKERD_NAMESPACE, type LinkerdValues } from './values.ts'

interface Webhook {
  readonly kind: 'MutatingWebhookConfiguration' | 'ValidatingWebhookConfiguration'
  /** Name of the webhook's Service. The names of the webhook's other objects begin with this name. */
  readonly name: string
  readonly component: Component
  /** Name of the webhook's container port. */
  readonly port: string
  /** If set, proxies forward the traffic to the Service without inspecting it. */
  readonly opaque?: true
  /** The webhook's certificate. API servers trust exactly this certificate. */
  readonly certificate: PemPair
  /** Rules that say for which requests the API server calls the webhook. */
  readonly rules: readonly object[]
  /** Other fields of the webhook's configuration. They take precedence over the usual fields. */
  readonly more?: object
}

export function webhookObjects(values: LinkerdValues, webhook: Webhook): Manifest[] {
  const { kind, name, component, port, opaque, certificate, rules, more } = webhook
  const cert = base64(certificate.cert)
  return [
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: metadataOf(`${name}-k8s-tls`, component),
      type: 'kubernetes.io/tls',
      data: { 'tls.crt': cert, 'tls.key': base64(certificate.key) },
    },
    service(name, component, {
      name: port,
      port: 443,
      targetPort: port,
      ...(opaque && { opaque }),
    }),
    {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind,
      metadata: { name: `${name}-webhook-config`, labels: labelsOf(component) },
      webhooks: [
        {
          name: `${name}.linkerd.io`,
          namespaceSelector: { matchExpressions: [NOT_DISABLED] },
          clientConfig: {
            service: { name, namespace: LINKERD_NAMESPACE, path: '/' },
            caBundle: cert,
          },
          failurePolicy: values.webhookFailurePolicy,
          admissionReviewVersions: ['v1', 'v1beta1'],
          sideEffects: 'None',
          rules,
          ...more,
        },
      ],
    },
  ]
}

/** Selects all namespaces except those whose label turns Linkerd's webhooks off. */
export const NOT_DISABLED = { key: ADMISSION_WEBHOOKS, operator: 'NotIn', values: ['disabled'] }
