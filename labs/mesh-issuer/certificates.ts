/** Reads the mesh's certificates: the issuer from its Secret, and what identity and the proxies use from their metrics. */
import { X509Certificate, createPrivateKey } from 'node:crypto'
import type { LiveQuery } from '../../src/grading/index.ts'
import { SECRET, TRUST_ROOTS } from './signing.ts'

/** Why identity cannot use an issuer. */
export type Flaw = 'unreadable' | 'other-anchor' | 'not-an-authority' | 'other-key'

export interface Issuer {
  /** Differs for each certificate. */
  readonly id: string
  /** In ms since 1970, like the other times in this file. */
  readonly expires: number
  readonly flaw?: Flaw
}

export interface MeshedPod {
  readonly name: string
  readonly namespace: string
}

export interface ProxyCertificate {
  readonly renewed: number
  readonly expires: number
}

type Data = Readonly<Record<string, string>>
interface Containers {
  readonly containers: readonly { readonly name: string }[]
  readonly initContainers?: readonly { readonly name: string }[]
}
interface PodList {
  readonly items: readonly {
    readonly metadata: MeshedPod & { readonly deletionTimestamp?: string }
    readonly spec: Containers
    readonly status?: { readonly phase?: string }
  }[]
}

const LINKERD = '/api/v1/namespaces/linkerd'
const PROXY_PORT = 4191
const IDENTITY_PORT = 9990
/** The PEM text of one certificate, which has about 600 characters with a key of P-256. */
const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]{1,8000}-----END CERTIFICATE-----/g
const UNREADABLE: Issuer = { id: '', expires: 0, flaw: 'unreadable' }

/** The issuer in identity's Secret. Undefined if the API gave no answer. */
export async function readIssuer(query: LiveQuery): Promise<Issuer | undefined> {
  const secret = await query.get<{ data?: Data }>(`${LINKERD}/secrets/${SECRET}`)
  const anchors = await readAnchors(query)
  if (!secret.ok) return secret.status === 404 ? UNREADABLE : undefined
  return anchors === undefined ? undefined : issuerIn(secret.value.data ?? {}, anchors)
}

/** The trust anchors that new Pods get, in PEM. Undefined if the API gave no answer. */
export async function readAnchors(query: LiveQuery): Promise<string | undefined> {
  const roots = await query.get<{ data?: Data }>(`${LINKERD}/configmaps/${TRUST_ROOTS}`)
  if (roots.ok) return roots.value.data?.['ca-bundle.crt'] ?? ''
  return roots.status === 404 ? '' : undefined
}

/** Judges the data of the Secret by the rules with which identity loads an issuer. */
export function issuerIn(data: Data, anchors: string): Issuer {
  const text = (key: string) => Buffer.from(data[key] ?? '', 'base64').toString()
  try {
    const [cert, ...chain] = certificatesIn(text('crt.pem'))
    if (!cert) return UNREADABLE
    const issuer = { id: cert.fingerprint256, expires: cert.validToDate.getTime() }
    const signed = (each: X509Certificate) =>
      certificatesIn(anchors).some(({ publicKey }) => each.verify(publicKey))
    if (![cert, ...chain].some(signed)) return { ...issuer, flaw: 'other-anchor' }
    if (!cert.ca) return { ...issuer, flaw: 'not-an-authority' }
    const hasKey = cert.checkPrivateKey(createPrivateKey(text('key.pem')))
    return hasKey ? issuer : { ...issuer, flaw: 'other-key' }
  } catch {
    return UNREADABLE
  }
}

function certificatesIn(pem: string): X509Certificate[] {
  return (pem.match(CERTIFICATE) ?? []).map((each) => new X509Certificate(each))
}

/** The Pods of Linkerd and of the shop that have a proxy and are not ending. Undefined if the API gave no answer. */
export async function meshedPods(query: LiveQuery): Promise<MeshedPod[] | undefined> {
  const pods: MeshedPod[] = []
  for (const namespace of ['linkerd', 'shop']) {
    const list = await query.get<PodList>(`/api/v1/namespaces/${namespace}/pods`)
    if (!list.ok) return undefined
    for (const { metadata, spec, status } of list.value.items) {
      const isOver = metadata.deletionTimestamp ?? /Succeeded|Failed/.test(status?.phase ?? '')
      if (!isOver && hasProxy(spec)) pods.push({ name: metadata.name, namespace })
    }
  }
  return pods
}

function hasProxy({ containers, initContainers = [] }: Containers): boolean {
  return [...containers, ...initContainers].some(({ name }) => name === 'linkerd-proxy')
}

/** Undefined if the proxy gave no answer, or has never had a certificate. */
export async function proxyCertificate(
  query: LiveQuery,
  pod: MeshedPod,
): Promise<ProxyCertificate | undefined> {
  const metrics = await metricsOf(query, pod, PROXY_PORT)
  const renewed = valueOf(metrics, 'control_identity_cert_refresh_timestamp_seconds')
  const expires = valueOf(metrics, 'control_identity_cert_expiration_timestamp_seconds')
  return renewed && expires ? { renewed: renewed * 1000, expires: expires * 1000 } : undefined
}

/** When the issuer expires that a Pod of identity has loaded. Undefined if the Pod gave no answer. */
export async function loadedUntil(query: LiveQuery, pod: MeshedPod): Promise<number | undefined> {
  const left = valueOf(await metricsOf(query, pod, IDENTITY_PORT), 'issuer_cert_ttl_seconds')
  return left === undefined ? undefined : Date.now() + left * 1000
}

async function metricsOf(query: LiveQuery, pod: MeshedPod, port: number): Promise<string> {
  const path = `/api/v1/namespaces/${pod.namespace}/pods/${pod.name}:${port}/proxy/metrics`
  const answer = await query.getText('cp-1', path)
  return answer.ok ? answer.value : ''
}

function valueOf(metrics: string, name: string): number | undefined {
  const value = Number(new RegExp(`^${name} (\\S{1,30})$`, 'm').exec(metrics)?.[1])
  return Number.isFinite(value) ? value : undefined
}
