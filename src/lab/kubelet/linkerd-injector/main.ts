/**
 * The labs' replacement for Linkerd's proxy injector: an admission webhook, one process in each Pod of the Deployment.
 * It accepts Linkerd's arguments, mounts and ports, and needs no packages besides Node.js itself.
 */
import { readFileSync, watchFile } from 'node:fs'
import { createServer as createHttp, type IncomingMessage, type ServerResponse } from 'node:http'
import { createServer as createHttps } from 'node:https'
import { decide, type Candidate } from '../../blueprint/linkerd/injection.ts'
import type { LinkerdValues } from '../../blueprint/linkerd/values.ts'
import { BODY_MAX_BYTES, CERTIFICATES_MS } from './limits.ts'
import { log } from './log.ts'
import { watchNamespaces } from './namespaces.ts'

const WEBHOOK_PORT = 8443
const ADMIN_PORT = 9995
const VALUES = '/var/run/linkerd/config/values'
const TRUST_ANCHORS = '/var/run/linkerd/identity/trust-roots/ca-bundle.crt'
const TLS = '/var/run/linkerd/tls'

interface Review {
  readonly apiVersion: string
  readonly request?: {
    readonly uid: string
    readonly kind: { readonly kind: string }
    readonly namespace: string
    readonly object: Candidate
  }
}

const namespaces = watchNamespaces()

/**
 * Answers a request of the API server. As in Linkerd, an error here becomes a refusal, whatever the webhook's failure
 * policy is.
 */
async function review(body: string): Promise<object> {
  const { apiVersion, request } = JSON.parse(body) as Review
  if (!request) throw new Error('the review has no request')
  const { uid, kind, namespace, object } = request
  const name = object.metadata?.name ?? object.metadata?.generateName ?? ''
  const what = `${kind.kind.toLowerCase()}/${name} in ${namespace}`
  try {
    const around = await namespaces.annotationsOf(namespace)
    const values = JSON.parse(readFileSync(VALUES, 'utf8')) as LinkerdValues
    const trustAnchors = readFileSync(TRUST_ANCHORS, 'utf8')
    const question = { kind: kind.kind, namespace, object, around, trustAnchors }
    const { patch, skipped } = decide(question, values)
    log('info', skipped === null ? `injected ${what}` : `skipped ${what}: ${skipped}`)
    const patched = patch.length > 0 && {
      patchType: 'JSONPatch',
      patch: Buffer.from(JSON.stringify(patch)).toString('base64'),
    }
    return reviewed(apiVersion, { uid, allowed: true, ...patched })
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    log('error', `refused ${what}: ${message}`)
    return reviewed(apiVersion, { uid, allowed: false, status: { message } })
  }
}

function reviewed(apiVersion: string, response: object): object {
  return { apiVersion, kind: 'AdmissionReview', response }
}

async function serveWebhook(request: IncomingMessage, response: ServerResponse): Promise<void> {
  let body = ''
  for await (const chunk of request.setEncoding('utf8')) {
    body += chunk as string
    if (body.length > BODY_MAX_BYTES) throw new Error('the review is too large')
  }
  const answer = JSON.stringify(await review(body))
  // Close the connection after each answer. The Service then chooses a Pod for each request, and no request goes to a
  // Pod that has left the Service.
  response.writeHead(200, { 'content-type': 'application/json', connection: 'close' }).end(answer)
}

const certificates = () => ({
  cert: readFileSync(`${TLS}/tls.crt`),
  key: readFileSync(`${TLS}/tls.key`),
})
const webhook = createHttps(certificates(), (request, response) => {
  serveWebhook(request, response).catch((error: unknown) => {
    log('error', String(error))
    response.writeHead(400).end()
  })
})
watchFile(`${TLS}/tls.crt`, { interval: CERTIFICATES_MS }, () => {
  // As in Linkerd, an invalid certificate is ignored, and the previous certificate stays in use.
  try {
    webhook.setSecureContext(certificates())
    log('info', 'updated certificate')
  } catch (error) {
    log('warning', `skipping update as cert could not be read from disk: ${String(error)}`)
  }
})

const admin = createHttp(({ url }, response) => {
  if (url === '/ping') response.end('pong\n')
  else if (url === '/ready') response.writeHead(namespaces.synced ? 200 : 503).end('ok\n')
  else response.writeHead(404).end()
})

webhook.listen(WEBHOOK_PORT, () => log('info', `listening at :${WEBHOOK_PORT}`))
admin.listen(ADMIN_PORT)

process.once('SIGTERM', () => {
  log('info', 'shutting down webhook server')
  admin.close()
  // Pending requests are answered; idle connections are closed now.
  webhook.close(() => process.exit(0))
})
