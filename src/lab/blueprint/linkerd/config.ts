/** The objects in which Linkerd stores its settings. They are written as JSON, which is also YAML. */
import type { LinkerdCertificates } from './certificates.ts'
import { BY_CLI, metadataOf, OF_CONTROL_PLANE } from './names.ts'
import { base64, READ_CONFIG, type Manifest } from './objects.ts'
import { LINKERD_NAMESPACE, linkerdValues, type LinkerdValues } from './values.ts'

const OVERRIDES = 'linkerd-config-overrides'

export function configObjects(
  values: LinkerdValues,
  { trustAnchor, issuer }: LinkerdCertificates,
): Manifest[] {
  const own = { namespace: LINKERD_NAMESPACE, labels: OF_CONTROL_PLANE }
  const identityTrustAnchorsPEM = trustAnchor.trim()
  const overrides = {
    ...changed(values, linkerdValues({ ha: false })),
    identity: { issuer: { tls: { crtPEM: issuer.cert, keyPEM: issuer.key } } },
    identityTrustAnchorsPEM,
  }
  return [
    // The labs' injector reads these values with Node.js alone, which has no parser for YAML.
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: metadataOf('linkerd-config', 'controller'),
      data: {
        'linkerd-crds-chart-version': 'linkerd-crds-1.0.0-edge',
        values: textOf({ ...values, identityTrustAnchorsPEM }),
      },
    },
    // `linkerd upgrade` keeps the settings that it finds in this Secret.
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: OVERRIDES, ...own },
      data: { [OVERRIDES]: base64(textOf(overrides)) },
    },
    // Linkerd's extensions bind this Role when they are installed.
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'Role',
      metadata: { name: 'ext-namespace-metadata-linkerd-config', ...own, annotations: BY_CLI },
      rules: [READ_CONFIG],
    },
  ]
}

const textOf = (settings: object) => `${JSON.stringify(settings, null, 2)}\n`

/** Returns the settings that differ from their defaults, at any depth. */
function changed(settings: object, defaults: object): object {
  const differing = Object.entries(settings).flatMap(([key, value]: [string, unknown]) => {
    const usual = (defaults as Record<string, unknown>)[key]
    if (JSON.stringify(value) === JSON.stringify(usual)) return []
    return [[key, value instanceof Object ? changed(value, usual as object) : value] as const]
  })
  return Object.fromEntries(differing)
}
