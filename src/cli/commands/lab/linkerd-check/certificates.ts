/** The checks of certificates: the trust anchors, the issuer, and those of the webhooks. */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { named, NAMESPACE, type Check } from './check.ts'
import type { Cluster, Found } from './cluster.ts'

/** A certificate that expires in fewer days than this gets a warning. */
const SOON_DAYS = 60

/** Returns what is wrong with a certificate, or null. */
type Fault = (certificate: X509Certificate, cluster: Cluster) => string | null

const ofAnchors = (fault: Fault) => (cluster: Cluster) => faults(anchorsOf(cluster), fault, cluster)
const ofIssuer = (fault: Fault) => (cluster: Cluster) => faults(issuerOf(cluster), fault, cluster)

const IDENTITY: readonly (readonly [string, string, Check['severity'], Check['ask']])[] = [
  ['certificate config is valid', 'cert-config-valid', 'fatal', incomplete],
  [
    'trust anchors are using supported crypto algorithm',
    'trustAnchors-use-supported-crypto',
    'fatal',
    ofAnchors(otherKeyThan('P-256', 'RSA 2048', 'RSA 4096')),
  ],
  [
    'trust anchors are within their validity period',
    'trustAnchors-are-time-valid',
    'fatal',
    ofAnchors(notValidNow),
  ],
  [
    `trust anchors are valid for at least ${SOON_DAYS} days`,
    'trustAnchors-not-expiring-soon',
    'warning',
    ofAnchors(endsSoon),
  ],
  [
    'issuer cert is using supported crypto algorithm',
    'issuer-cert-uses-supported-crypto',
    'fatal',
    ofIssuer(otherKeyThan('P-256')),
  ],
  [
    'issuer cert is within its validity period',
    'issuer-cert-is-time-valid',
    'fatal',
    ofIssuer(notValidNow),
  ],
  [
    `issuer cert is valid for at least ${SOON_DAYS} days`,
    'issuer-cert-not-expiring-soon',
    'warning',
    ofIssuer(endsSoon),
  ],
  [
    'issuer cert is issued by the trust anchor',
    'issuer-cert-issued-by-trust-anchor',
    'error',
    ofIssuer((issuer, cluster) =>
      isTrusted(issuer, anchorsOf(cluster)) ? null : 'certificate signed by unknown authority',
    ),
  ],
]

export const CERTIFICATE_CHECKS: readonly Check[] = [
  ...IDENTITY.map(([description, anchor, severity, ask]) => ({
    category: 'linkerd-identity',
    description,
    anchor: `l5d-identity-${anchor}`,
    severity,
    ask,
  })),
  ...['proxy-injector', 'sp-validator', 'policy-validator'].flatMap((webhook): Check[] => [
    {
      category: 'linkerd-webhooks-and-apisvc-tls',
      description: `${webhook} webhook has valid cert`,
      anchor: `l5d-${webhook}-webhook-cert-valid`,
      severity: 'fatal',
      ask: (cluster) => untrusted(cluster, `linkerd-${webhook}`),
    },
    {
      category: 'linkerd-webhooks-and-apisvc-tls',
      description: `${webhook} cert is valid for at least ${SOON_DAYS} days`,
      anchor: `l5d-${webhook}-webhook-cert-not-expiring-soon`,
      severity: 'warning',
      ask: (cluster) => faults(certificateOf(cluster, `linkerd-${webhook}`), endsSoon, cluster),
    },
  ]),
]

function faults(
  certificates: readonly X509Certificate[],
  fault: Fault,
  cluster: Cluster,
): string | null {
  const found = certificates.flatMap((each) => {
    const what = fault(each, cluster)
    return what === null ? [] : `${each.subject}: ${what}`
  })
  return found.length > 0 ? found.join('\n    ') : null
}

function anchorsOf(cluster: Cluster): X509Certificate[] {
  const roots = named(cluster, 'ConfigMap', 'linkerd-identity-trust-roots')
  return certificatesIn(roots?.data?.['ca-bundle.crt'] ?? '')
}

/** Returns a file of the issuer's Secret, which has other names if cert-manager writes it. */
function issuerFile(cluster: Cluster, file: 'crt' | 'key'): string {
  const data = named(cluster, 'Secret', 'linkerd-identity-issuer')?.data
  return decoded(data?.[`${file}.pem`] ?? data?.[`tls.${file}`])
}

function issuerOf(cluster: Cluster): X509Certificate[] {
  return certificatesIn(issuerFile(cluster, 'crt')).slice(0, 1)
}

function incomplete(cluster: Cluster): string | null {
  if (anchorsOf(cluster).length === 0)
    return 'the ConfigMap linkerd-identity-trust-roots has no certificate'
  const [issuer] = issuerOf(cluster)
  if (!issuer) return 'the Secret linkerd-identity-issuer has no certificate'
  try {
    const isOwn = issuer.checkPrivateKey(createPrivateKey(issuerFile(cluster, 'key')))
    return isOwn ? null : "the issuer's key does not belong to its certificate"
  } catch {
    return 'the Secret linkerd-identity-issuer has no key'
  }
}

function otherKeyThan(...supported: readonly string[]): Fault {
  return ({ publicKey }) => {
    const { namedCurve, modulusLength } = publicKey.asymmetricKeyDetails ?? {}
    const key = namedCurve === 'prime256v1' ? 'P-256' : `RSA ${modulusLength}`
    return supported.includes(key) ? null : `the key must be ${supported.join(' or ')}`
  }
}

function notValidNow({ validFrom, validTo }: X509Certificate): string | null {
  if (Date.now() > Date.parse(validTo)) return `not valid after ${validTo}`
  return Date.now() < Date.parse(validFrom) ? `not valid before ${validFrom}` : null
}

function endsSoon({ validTo }: X509Certificate): string | null {
  const days = (Date.parse(validTo) - Date.now()) / 86_400_000
  return days >= SOON_DAYS ? null : `certificate will expire on ${validTo}`
}

function isTrusted(certificate: X509Certificate, authorities: readonly X509Certificate[]): boolean {
  return authorities.some(
    ({ fingerprint256, publicKey }) =>
      certificate.fingerprint256 === fingerprint256 || certificate.verify(publicKey),
  )
}

function untrusted(cluster: Cluster, webhook: string): string | null {
  const bundle = configurationOf(cluster, webhook)?.webhooks?.[0]?.clientConfig.caBundle
  const [certificate] = certificateOf(cluster, webhook)
  const authorities = certificatesIn(decoded(bundle))
  if (!certificate || authorities.length === 0)
    return `there is no certificate of ${webhook}, or no CA for it`
  const outdated = notValidNow(certificate)
  if (outdated) return outdated
  if (!isTrusted(certificate, authorities))
    return `certificate signed by unknown authority: the caBundle is ${authorities.map(({ subject }) => subject).join(' and ')}, the certificate is issued by ${certificate.issuer}`
  const host = `${webhook}.${NAMESPACE}.svc`
  return certificate.checkHost(host) ? null : `certificate is not for ${host}`
}

function configurationOf({ objects }: Cluster, webhook: string): Found | undefined {
  return objects.find(({ metadata }) => metadata.name === `${webhook}-webhook-config`)
}

function certificateOf(cluster: Cluster, webhook: string): X509Certificate[] {
  const secret = named(cluster, 'Secret', `${webhook}-k8s-tls`)
  return certificatesIn(decoded(secret?.data?.['tls.crt'])).slice(0, 1)
}

function decoded(base64 = ''): string {
  return Buffer.from(base64, 'base64').toString()
}

/**
 * Parses PEM. A bundle has several certificates while a CA is being replaced. Text that is not a certificate is left
 * out.
 */
function certificatesIn(text: string): X509Certificate[] {
  const blocks = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g
  return (text.match(blocks) ?? []).flatMap((pem) => {
    try {
      return new X509Certificate(pem)
    } catch {
      return []
    }
  })
}
