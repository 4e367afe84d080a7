/** The names under which the server answers, the addresses on which it listens, and the addresses of its clients. */
import type { IncomingMessage } from 'node:http'
import { HalabError } from '../lib/errors.ts'
import { isInContainer } from '../lib/paths.ts'
import type { Address } from './guard.ts'

const LOOPBACK: ReadonlySet<string> = new Set(['127.0.0.1', '::1', 'localhost'])

export interface Exposure {
  /** Addresses to listen on. The first one must work. The others are skipped if this machine does not have them. */
  readonly hosts: readonly string[]
  readonly addresses: (port: number) => readonly Address[]
  readonly secure: boolean
  /** Whether browsers connect directly, so that the kernel knows their users. A proxy or a container engine hides them. */
  readonly seesPeers: boolean
  readonly addressOf: (request: IncomingMessage) => string
}

export const peerOf = ({ socket }: IncomingMessage): string => socket.remoteAddress ?? ''

/**
 * The client's address, which the proxy in front adds as the last entry. Earlier entries come from the client and prove
 * nothing.
 */
function forwardedFor(request: IncomingMessage): string {
  const entries = String(request.headers['x-forwarded-for'] ?? '').split(',')
  return entries.at(-1)?.trim() || peerOf(request)
}

/**
 * Decides on which addresses the server listens and under which names it answers. Throws `insecure-host` for an address
 * that others can reach, unless `publicOrigin` is the https address of the proxy in front.
 *
 * In halab's container, a port that is published on the host's loopback arrives on the container's own address. So the
 * server listens on all addresses there, and still answers only to the names of loopback.
 */
export function exposure(
  host: string | undefined,
  publicOrigin: string | undefined,
  env: NodeJS.ProcessEnv = process.env,
): Exposure {
  const published = isInContainer(env) && host === undefined ? ['0.0.0.0'] : undefined
  if (publicOrigin !== undefined) {
    const address = behindProxy(publicOrigin)
    return {
      hosts: published ?? [host ?? '127.0.0.1'],
      addresses: () => [address],
      secure: true,
      seesPeers: false,
      addressOf: forwardedFor,
    }
  }
  if (host !== undefined && !LOOPBACK.has(host)) {
    throw new HalabError('insecure-host', `${host} can be reached by others, and there is no TLS`, {
      hint: 'For a class in one room, use --lan. Otherwise leave out --host, or put a proxy with TLS in front and set HALAB_PUBLIC_ORIGIN to its https address.',
    })
  }
  const hosts = host === undefined || host === 'localhost' ? ['127.0.0.1', '::1'] : [host]
  const names = [...hosts.map((each) => (each.includes(':') ? `[${each}]` : each)), 'localhost']
  return {
    hosts: published ?? hosts,
    addresses: (port) => [
      ...inCodespace(port, env),
      ...names.map((name) => {
        // Clients omit the default port from the Host and Origin headers.
        const authority = port === 80 ? name : `${name}:${port}`
        return { host: authority, origin: `http://${authority}` }
      }),
    ],
    secure: false,
    seesPeers: published === undefined,
    addressOf: peerOf,
  }
}

function behindProxy(publicOrigin: string): Address {
  const url = URL.parse(publicOrigin)
  if (url?.protocol === 'https:' && url.origin === publicOrigin)
    return { host: url.host, origin: url.origin }
  throw new HalabError('bad-origin-setting', `${publicOrigin} is not an https origin`, {
    hint: 'Give it as https://course.example.org, without a path.',
  })
}

/**
 * The addresses of a port that GitHub Codespaces forwards; the first is the one in the browser. GitHub's proxy may
 * replace that name with localhost, in Host, in Origin, or in both.
 */
function inCodespace(port: number, env: NodeJS.ProcessEnv): readonly Address[] {
  const name = env['CODESPACE_NAME']
  if (env['CODESPACES'] !== 'true' || !name) return []
  const domain = env['GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN'] || 'app.github.dev'
  const [forwarded, local] = [`${name}-${port}.${domain}`.toLowerCase(), `localhost:${port}`]
  const origins = [`https://${forwarded}`, `http://${local}`, `https://${local}`]
  return [forwarded, local].flatMap((host) => origins.map((origin) => ({ host, origin })))
}
