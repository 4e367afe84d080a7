/** What a server with TLS does with requests that arrive without TLS. */
import type { IncomingMessage, RequestListener } from 'node:http'
import { TLSSocket } from 'node:tls'
import type { OwnerKey } from '../people/owner-key.ts'

const LOOPBACK: ReadonlySet<string> = new Set(['127.0.0.1', '::ffff:127.0.0.1'])

export interface PlainRule {
  /** Whether the request may reach the guard. */
  allows(request: IncomingMessage): boolean
  /** Passes on the requests that are allowed, and redirects the others to `https`. */
  around(receive: RequestListener): RequestListener
}

/**
 * Without TLS, only the health check and the owner's commands on this machine are answered. Loopback alone proves nothing,
 * because some container engines deliver every connection from there.
 */
export function plainRule(origin: string, ownerKey: OwnerKey): PlainRule {
  const allows = (request: IncomingMessage) =>
    request.socket instanceof TLSSocket ||
    (LOOPBACK.has(request.socket.remoteAddress ?? '') && ownerKey.find(request) !== null)
  return {
    allows,
    around: (receive) => (request, response) => {
      const { url = '' } = request
      if (url === '/healthz' || allows(request)) return receive(request, response)
      // Browsers try `http` for an address that is typed with a port. They keep the code in the fragment.
      response.writeHead(302, {
        location: origin + (/^\/[!-~]*$/.test(url) ? url : '/'),
        'content-type': 'text/plain',
        'cache-control': 'no-store',
        connection: 'close',
      })
      response.end(`This server needs https. Open ${origin}/\n`)
    },
  }
}
