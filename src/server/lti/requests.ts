/**
 * Requests to platforms. Platforms choose most of the addresses, so each request is kept away from private addresses
 * unless the owner has allowed them, follows no redirect, and has a limit for time and size.
 */
import { lookup } from 'node:dns'
import { request as plainRequest, type IncomingMessage } from 'node:http'
import { request as secureRequest } from 'node:https'
import { BlockList, isIP, type LookupFunction } from 'node:net'
import type { z } from 'zod'
import { errorBody, HalabError, isHalabError } from '../../errors.ts'
import { firstMistake } from '../input.ts'
import { isSecure } from './input.ts'
import { LTI_LIMITS } from './limits.ts'

export interface PlatformCall {
  readonly url: string
  readonly headers?: Readonly<Record<string, string>>
  /** With a body, the request is a POST. */
  readonly body?: string
  readonly signal?: AbortSignal
}

export interface PlatformAnswer {
  readonly status: number
  readonly headers: Headers
  readonly text: string
}

/** https://www.iana.org/assignments/iana-ipv4-special-registry, and the same for IPv6. */
const PRIVATE = new BlockList()
for (const range of [
  ...['0.0.0.0/8', '10.0.0.0/8', '100.64.0.0/10', '127.0.0.0/8', '169.254.0.0/16', '172.16.0.0/12'],
  ...['192.0.0.0/24', '192.168.0.0/16', '198.18.0.0/15', '224.0.0.0/3'],
  ...['::/96', '64:ff9b:1::/48', 'fc00::/7', 'fe80::/9', 'ff00::/8'],
]) {
  const [network = '', bits] = range.split('/')
  PRIVATE.addSubnet(network, Number(bits), familyOf(network))
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIP(address) === 6 ? 'ipv6' : 'ipv4'
}

export const isPrivate = (address: string): boolean => PRIVATE.check(address, familyOf(address))

const privateAddress = (host: string): HalabError =>
  new HalabError('private-address', `${host} is in a private network`, {
    hint: 'If that is right, the person who runs halab has to register the platform with --private-network.',
  })

/** Checks the addresses to which the socket then connects. A check before that could get another answer from DNS. */
const publicLookup: LookupFunction = (host, options, done) => {
  lookup(host, options, (error, found, family) => {
    if (error) return done(error, found, family)
    const all = typeof found === 'string' ? [found] : found.map(({ address }) => address)
    done(all.some(isPrivate) ? privateAddress(host) : null, found, family)
  })
}

/** Throws `insecure-address`, `private-address`, `platform-unreachable` or `platform-answer-too-big`. */
export async function callPlatform(
  { privateNetwork }: { readonly privateNetwork: boolean },
  { url, headers, body, signal }: PlatformCall,
): Promise<PlatformAnswer> {
  if (!isSecure(url))
    throw new HalabError('insecure-address', 'The platform has named an address without TLS')
  const { protocol, host, hostname } = new URL(url)
  // Node does not look up a host that is already an address.
  const literal = hostname.replace(/^\[|\]$/g, '')
  if (!privateNetwork && isIP(literal) !== 0 && isPrivate(literal)) throw privateAddress(hostname)
  const timeout = AbortSignal.timeout(LTI_LIMITS.answerMs)
  const options = {
    method: body === undefined ? 'GET' : 'POST',
    headers: { 'user-agent': 'halab', ...headers },
    signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
    // A shared connection could have been opened for a platform that may use private addresses.
    agent: false,
    ...(!privateNetwork && { lookup: publicLookup }),
  }
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const send = protocol === 'https:' ? secureRequest : plainRequest
      send(url, options, resolve).on('error', reject).end(body)
    })
    const text = await readText(response, host)
    const fields = new Headers()
    for (const [name, value] of Object.entries(response.headers)) fields.set(name, String(value))
    return { status: response.statusCode ?? 0, headers: fields, text }
  } catch (cause) {
    if (isHalabError(cause)) throw cause
    const { code } = cause as NodeJS.ErrnoException
    const why = timeout.aborted ? 'it took too long' : errorBody(cause).message || code
    throw new HalabError('platform-unreachable', `${host} does not answer: ${why}`, { cause })
  }
}

async function readText(response: IncomingMessage, host: string): Promise<string> {
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of response as AsyncIterable<Buffer>) {
    bytes += chunk.length
    if (bytes > LTI_LIMITS.answerBytes)
      throw new HalabError(
        'platform-answer-too-big',
        `The answer of ${host} is larger than ${LTI_LIMITS.answerBytes / 1024 ** 2} MiB`,
      )
    chunks.push(chunk)
  }
  return Buffer.concat(chunks).toString()
}

/** The beginning of a text from a platform, on one line and without markup. */
export function quote(text: string): string {
  return text
    .slice(0, 20 * LTI_LIMITS.quoteChars)
    .replace(/<[^<>]*>/g, ' ')
    .replace(/[\p{C}\p{Z}]+/gu, ' ')
    .trim()
    .slice(0, LTI_LIMITS.quoteChars)
    .toWellFormed()
}

/** Only the standard errors of OAuth are quoted, so that halab cannot be used to read what its server can reach. */
function statusWords({ status, text }: PlatformAnswer): string {
  const error = /\b(invalid_(client|grant|request|scope)|unauthorized_client)\b/.exec(text)?.[0]
  return error ? `HTTP ${status}, ${error}` : `HTTP ${status}`
}

/**
 * Reads the JSON of an answer. `what` names what was asked for. Throws `platform-refused` with the answer as its cause,
 * or `platform-unclear`.
 */
export function readAnswer<T>(schema: z.ZodType<T>, answer: PlatformAnswer, what: string): T {
  if (answer.status < 200 || answer.status >= 300)
    throw new HalabError(
      'platform-refused',
      `The platform refused the request for ${what} (${statusWords(answer)})`,
      { hint: 'Ask its administrator to check halab’s settings there.', cause: answer },
    )
  const unclear = (why: string) =>
    new HalabError('platform-unclear', `The platform’s answer about ${what} cannot be read: ${why}`)
  let value: unknown
  try {
    value = JSON.parse(answer.text)
  } catch {
    throw unclear('it is not JSON')
  }
  const parsed = schema.safeParse(value)
  if (!parsed.success) throw unclear(firstMistake(parsed.error, 'answer'))
  return parsed.data
}
