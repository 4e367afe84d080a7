/**
 * Creates the certificates of a Linkerd installation: the mesh's own trust anchor and issuer, and one certificate for
 * each webhook.
 */
import type { Authority, PemPair } from '../certificates.ts'
import { LINKERD_NAMESPACE, linkerdValues } from './values.ts'

export interface LinkerdCertificates {
  /** Certificate of the trust anchor, in PEM. Its key is discarded. */
  readonly trustAnchor: string
  readonly issuer: PemPair
  readonly proxyInjector: PemPair
  readonly profileValidator: PemPair
  readonly policyValidator: PemPair
}

/** Loads the code for certificates only now, because the agents of all labs import this file. */
async function createAuthority(name: string): Promise<Authority> {
  return (await import('../certificates.ts')).createAuthority(name)
}

export async function linkerdCertificates(): Promise<LinkerdCertificates> {
  const { clusterDomain } = linkerdValues({ ha: false })
  const anchor = await createAuthority(`root.linkerd.${clusterDomain}`)
  const [issuer, proxyInjector, profileValidator, policyValidator] = await Promise.all([
    anchor.subordinate(`identity.linkerd.${clusterDomain}`),
    webhookCertificate('linkerd-proxy-injector'),
    webhookCertificate('linkerd-sp-validator'),
    webhookCertificate('linkerd-policy-validator'),
  ])
  const trustAnchor = anchor.pem.cert
  return { trustAnchor, issuer, proxyInjector, profileValidator, policyValidator }
}

/** Days for which the webhooks' certificates are valid, as in the chart. */
const CHART_DAYS = 365

/**
 * Creates a webhook's certificate. The API server calls the webhook by the name of its Service. It trusts exactly this
 * certificate, because the certificate is also the webhook's `caBundle`, as with the chart's self-signed certificates.
 */
async function webhookCertificate(service: string): Promise<PemPair> {
  const host = `${service}.${LINKERD_NAMESPACE}.svc`
  const authority = await createAuthority(host)
  return authority.issue({ commonName: host, usages: ['server'], names: [host], days: CHART_DAYS })
}
