/** One HTTP request to a destination. Redirects are not followed, and the answer has limits for its size and time. */
import { HalabError } from '../../errors.ts'
import { OUTBOX_LIMITS } from './limits.ts'

export interface Request {
  /** Default: POST. */
  readonly method?: 'GET' | 'POST'
  readonly headers: Readonly<Record<string, string>>
  readonly body?: string
  readonly signal: AbortSignal
  /** Default: `OUTBOX_LIMITS.answerMs`. */
  readonly timeoutMs?: number
}

export interface Answer {
  readonly status: number
  readonly headers: Headers
  /** The body. It is cut after `OUTBOX_LIMITS.answerBytes`, and the rest is not read. */
  readonly text: string
}

/** Throws `destination-unreachable`. Its message names only the host, because a path may contain a secret. */
export async function request(url: string, options: Request): Promise<Answer> {
  const { method = 'POST', headers, body, timeoutMs = OUTBOX_LIMITS.answerMs } = options
  const timeout = AbortSignal.timeout(timeoutMs)
  try {
    const response = await fetch(url, {
      ...{ method, body: body ?? null, redirect: 'manual' },
      headers: { 'user-agent': 'halab', ...headers },
      signal: AbortSignal.any([options.signal, timeout]),
    })
    return { status: response.status, headers: response.headers, text: await startOf(response) }
  } catch (error) {
    const [what, hint] = timeout.aborted
      ? [`did not answer within ${timeoutMs / 1000} s`, 'Check that it is running.']
      : troubleOf(error)
    throw new HalabError('destination-unreachable', `${new URL(url).host} ${what}`, { hint })
  }
}

async function startOf({ body }: Response): Promise<string> {
  const chunks: Uint8Array[] = []
  let bytes = 0
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
    chunks.push(chunk)
    bytes += chunk.length
    if (bytes >= OUTBOX_LIMITS.answerBytes) break
  }
  return Buffer.concat(chunks, Math.min(bytes, OUTBOX_LIMITS.answerBytes)).toString()
}

function troubleOf(error: unknown): readonly [what: string, hint: string] {
  const code = String((error as { cause?: { code?: unknown } }).cause?.code)
  if (code === 'ECONNREFUSED') return ['refused the connection', 'Check that it is running.']
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN')
    return ['was not found', 'Check the address, and the network of halab’s server.']
  if (/CERT|SELF_SIGNED|UNABLE_TO_VERIFY/.test(code))
    return [
      `has a certificate that halab does not trust (${code})`,
      'If your own authority has signed it, start halab with NODE_EXTRA_CA_CERTS.',
    ]
  return ['could not be reached, or closed the connection', 'Check the address and the network.']
}
