/** Asks the cluster for a certificate, with a CertificateSigningRequest. */
import type { PemPair } from '../../blueprint/index.ts'
import { HalabError } from '../../../lib/errors.ts'
import { listAndWatch, startDeadline } from '../../../lib/kube-client/index.ts'
import type { KubeClient, KubeSigningRequest } from '../../../lib/kube-client/index.ts'
import { SIGNING_WAIT_MS } from '../common/limits.ts'
import type { LoopContext } from '../common/repeat.ts'
import type { Journal } from '../logs/journal.ts'

export interface SigningContext extends LoopContext {
  readonly journal: Journal
  readonly nodeName: string
}

/** The certificate that is wanted. A serving certificate has the node's name and address. */
export type Wanted =
  { readonly use: 'client' } | { readonly use: 'server'; readonly address: string }

const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests'
/** The controller manager approves requests to the first signer. Those to the second need an administrator. */
const SIGNERS = {
  client: 'kubernetes.io/kube-apiserver-client-kubelet',
  server: 'kubernetes.io/kubelet-serving',
} as const

/**
 * Creates a key, and resolves when the cluster has issued its certificate. Throws the client's errors, and
 * `not-signed` if the request is denied, is deleted or stays pending for too long.
 */
export async function requestCertificate(
  context: SigningContext,
  client: KubeClient,
  wanted: Wanted,
): Promise<PemPair> {
  const { nodeName, journal } = context
  // Most labs never need this module here.
  const { createSigningRequest } = await import('../../blueprint/certificates.ts')
  const { request, key } = await createSigningRequest({
    commonName: `system:node:${nodeName}`,
    organization: 'system:nodes',
    ...(wanted.use === 'server' && { names: [nodeName], addresses: [wanted.address] }),
  })
  const { metadata } = await client.create<KubeSigningRequest>(REQUESTS, {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { generateName: 'csr-' },
    spec: {
      request: Buffer.from(request).toString('base64'),
      signerName: SIGNERS[wanted.use],
      usages: ['digital signature', `${wanted.use} auth`],
    },
  })
  const name = metadata?.name ?? ''
  journal.log(`"Waiting for the certificate signing request to be approved" csr="${name}"`)
  return { cert: await issued(context, client, name), key }
}

async function issued(context: LoopContext, client: KubeClient, name: string): Promise<string> {
  const decided = new AbortController()
  const deadline = startDeadline(SIGNING_WAIT_MS, context.signal)
  let certificate: string | undefined
  let outcome = 'was not approved in time'

  function look(request: KubeSigningRequest | undefined): void {
    const { conditions = [] } = request?.status ?? {}
    const refusal = conditions.find(({ type }) => type === 'Denied' || type === 'Failed')
    certificate = request?.status?.certificate
    if (request && !refusal && !certificate) return
    outcome = refusal ? `is ${refusal.type.toLowerCase()}: ${refusal.message}` : 'was deleted'
    decided.abort()
  }
  await listAndWatch<KubeSigningRequest>(
    client,
    REQUESTS,
    {
      onSync: ([request]) => look(request),
      onEvent: ({ type, object }) => look(type === 'DELETED' ? undefined : object),
    },
    AbortSignal.any([decided.signal, deadline.signal]),
    {
      query: { fieldSelector: `metadata.name=${name}` },
      whenActive: (over) => context.activity.whenActive(over),
    },
  )
  deadline.clear()
  if (certificate) return Buffer.from(certificate, 'base64').toString()
  throw new HalabError('not-signed', `certificate signing request ${name} ${outcome}`)
}
