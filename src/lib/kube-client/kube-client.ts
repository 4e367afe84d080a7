import { createSecureContext, type SecureContext } from 'node:tls'
import { Pool } from 'undici'
import type { Dispatcher } from 'undici'
import { jsonLines } from './json-lines.ts'
import { startDeadline } from './deadline.ts'
import { failureReason, KubeApiError, KubeNetworkError } from './kube-error.ts'
import { KEEP_ALIVE_MS, POOL_CONNECTIONS, REQUEST_TIMEOUT_MS, WATCH_SECONDS } from './limits.ts'

export interface KubeClientOptions {
  /** Address of the API server, for example `https://172.30.0.11:6443`. */
  readonly server: string
  /** Path of a Unix socket that leads to `server`. The connection through the socket uses TLS, too. */
  readonly socketPath?: string
  /** The address from which the client connects. */
  readonly localAddress?: string
  /** Name that is expected in the server's certificate. If absent, it is the name in `server`. */
  readonly servername?: string
  /** Certificate of the CA, in PEM. `cert` and `key` are in PEM, too. */
  readonly ca: string
  readonly cert?: string
  readonly key?: string
  /** A bearer token, for a client that has no certificate. */
  readonly token?: string
  /** The user as which the client acts, like `kubectl --as` and `--as-group`. */
  readonly impersonate?: { readonly user: string; readonly group: string }
  /** Time limit for each request, from connecting to the last byte of the response. */
  readonly timeoutMs?: number
  /** Resolves when the server is up. Until then, requests do not fail but wait, up to their time limit. */
  readonly serverUp?: Promise<void> | undefined
  /** Replaces the message of a request that got no response. */
  readonly wording?: (method: string, path: string, error: KubeNetworkError) => string
}

export type Query = Readonly<Record<string, string | number | boolean | undefined>>
type PatchType = 'merge' | 'strategic' | 'apply' | 'json'

interface RequestOptions {
  readonly query?: Query | undefined
  /** Body of the request, which is sent as JSON. */
  readonly body?: unknown
  readonly contentType?: string
  readonly timeoutMs?: number
  /** Closes the connection after the response, so that the next request opens a new one. */
  readonly closes?: boolean
  readonly signal?: AbortSignal | undefined
}
interface RawAnswer {
  readonly status: number
  readonly text: string
  /** Time from sending the request to the last byte of the response. */
  readonly tookMs: number
}
interface KubeList<T> {
  readonly items: T[]
  readonly resourceVersion: string
}
export interface WatchEvent<T> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK'
  readonly object: T
}
interface WatchOptions {
  /** Called when the API server has accepted the watch, before the first event. */
  readonly onOpen?: () => void
}

/**
 * A client of an API server. Each `path` is absolute, e.g. `/api/v1/nodes/cp-1`. Every method except `raw` throws
 * KubeApiError if the response has an error status. All methods throw KubeNetworkError if there is no response.
 */
export interface KubeClient extends AsyncDisposable {
  readonly server: string
  get<T>(path: string, query?: Query): Promise<T>
  list<T>(path: string, query?: Query): Promise<KubeList<T>>
  create<T>(path: string, body: T, query?: Query): Promise<T>
  update<T>(path: string, body: T, query?: Query): Promise<T>
  /** Changes an object. The type `apply` needs `fieldManager` in the query. */
  patch<T>(path: string, body: unknown, type: PatchType, query?: Query): Promise<T>
  /**
   * Deletes an object. `body` contains DeleteOptions. Returns the object, or a Status if the object was deleted
   * immediately.
   */
  delete<T>(path: string, body?: unknown): Promise<T>
  /** Sends a request, and returns the response whatever its status is. */
  raw(method: string, path: string, options?: RequestOptions): Promise<RawAnswer>
  /**
   * Yields the changes to the objects at `path`, and bookmarks. Ends when the server ends the watch or `signal` aborts.
   * Throws KubeApiError 410 if `resourceVersion` is too old, and KubeNetworkError if the connection broke or went
   * silent.
   */
  watch<T>(
    path: string,
    query: Query,
    signal: AbortSignal,
    options?: WatchOptions,
  ): AsyncIterable<WatchEvent<T>>
  close(): Promise<void>
}

const PATCH_TYPES: Readonly<Record<PatchType, string>> = {
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  apply: 'application/apply-patch+yaml',
  json: 'application/json-patch+json',
}

export function createKubeClient(options: KubeClientOptions): KubeClient {
  const defaultTimeoutMs = options.timeoutMs ?? REQUEST_TIMEOUT_MS
  // The context is created only once, because parsing the three PEM blocks takes longer than a TLS handshake. Only
  // X25519 is used, because a post-quantum key exchange would double the time of a handshake, and the traffic never
  // leaves the machine.
  const secureContext = createSecureContext({ ...options, ecdhCurve: 'X25519' })
  const requests = openPool(options, secureContext, POOL_CONNECTIONS, defaultTimeoutMs)
  const watches = openPool(options, secureContext, null, defaultTimeoutMs)
  const dispatch = (...request: Parameters<typeof toDispatch>) =>
    withIdentity(toDispatch(...request), options)
  let starting = options.serverUp
  void starting?.then(() => (starting = undefined))

  async function raw(
    method: string,
    path: string,
    request: RequestOptions = {},
  ): Promise<RawAnswer> {
    const deadline = startDeadline(request.timeoutMs ?? defaultTimeoutMs, request.signal)
    const sentAt = performance.now()
    try {
      if (starting) await beforeAbort(starting, deadline.signal)
      const answer = await requests.request(dispatch(method, path, request, deadline.signal))
      const text = await answer.body.text()
      return { status: answer.statusCode, text, tookMs: performance.now() - sentAt }
    } catch (error) {
      throw asNetworkError(error, method, path, options)
    } finally {
      deadline.clear()
    }
  }

  async function json<T>(method: string, path: string, request: RequestOptions): Promise<T> {
    const { status, text } = await raw(method, path, request)
    if (status >= 400) throw asApiError(status, text, `${method} ${path}`)
    try {
      return JSON.parse(text) as T
    } catch (cause) {
      throw new KubeNetworkError('http', `${method} ${path}`, cause)
    }
  }

  async function* watch<T>(
    path: string,
    query: Query,
    signal: AbortSignal,
    watchOptions: WatchOptions = {},
  ): AsyncGenerator<WatchEvent<T>> {
    const seconds = Number(query['timeoutSeconds'] ?? WATCH_SECONDS)
    const full = { ...query, watch: true, allowWatchBookmarks: true, timeoutSeconds: seconds }
    const opening = startDeadline(defaultTimeoutMs, signal)
    const ending = startDeadline(seconds * 1_000 + defaultTimeoutMs, opening.signal)
    try {
      if (starting) await beforeAbort(starting, opening.signal)
      const answer = await watches.request(dispatch('GET', path, { query: full }, ending.signal))
      if (answer.statusCode >= 400) {
        throw asApiError(answer.statusCode, await answer.body.text(), `WATCH ${path}`)
      }
      opening.clearTimer()
      watchOptions.onOpen?.()
      for await (const line of jsonLines(answer.body)) {
        const event = line as { type: string; object: unknown }
        if (event.type === 'ERROR') throw statusError(event.object, `WATCH ${path}`)
        yield event as WatchEvent<T>
      }
    } catch (error) {
      if (signal.aborted) return
      throw asNetworkError(error, 'WATCH', path, options)
    } finally {
      ending.clear()
      opening.clear()
    }
  }

  async function close(): Promise<void> {
    await Promise.all([requests.destroy(), watches.destroy()])
  }

  return {
    server: options.server,
    get: (path, query) => json('GET', path, { query }),
    async list<T>(path: string, query?: Query): Promise<KubeList<T>> {
      const list = await json<{ items: T[] | null; metadata: { resourceVersion: string } }>(
        'GET',
        path,
        { query },
      )
      return { items: list.items ?? [], resourceVersion: list.metadata.resourceVersion }
    },
    create: (path, body, query) => json('POST', path, { body, query }),
    update: (path, body, query) => json('PUT', path, { body, query }),
    patch: (path, body, type, query) =>
      json('PATCH', path, { body, query, contentType: PATCH_TYPES[type] }),
    delete: (path, body) => json('DELETE', path, { body }),
    raw,
    watch,
    close,
    [Symbol.asyncDispose]: close,
  }
}

function openPool(
  { server, servername, socketPath, localAddress }: KubeClientOptions,
  secureContext: SecureContext,
  connections: number | null,
  timeoutMs: number,
): Pool {
  return new Pool(server, {
    connections,
    ...(localAddress && { localAddress }),
    // HTTP/2 would put all requests on one connection, where they would all wait behind a request that hangs.
    allowH2: false,
    keepAliveTimeout: KEEP_ALIVE_MS,
    // These timeouts are off, because the client's own deadlines are exact and cover the whole request.
    headersTimeout: 0,
    bodyTimeout: 0,
    connect: {
      secureContext,
      allowH2: false,
      timeout: timeoutMs,
      ...(servername && { servername }),
      ...(socketPath && { socketPath }),
    },
  })
}

/** Waits for `happens`. Rejects with the signal's reason if `signal` aborts first. */
async function beforeAbort(happens: Promise<void>, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted()
  const given = Promise.withResolvers<never>()
  const giveUp = () => given.reject(signal.reason)
  signal.addEventListener('abort', giveUp, { once: true })
  await Promise.race([happens, given.promise]).finally(() =>
    signal.removeEventListener('abort', giveUp),
  )
}

function toDispatch(
  method: string,
  path: string,
  request: RequestOptions,
  signal: AbortSignal,
): Dispatcher.RequestOptions {
  return {
    method,
    path: path + queryString(request.query ?? {}),
    signal,
    ...(request.closes && { reset: true }),
    headers: {
      accept: 'application/json',
      'user-agent': 'halab',
      ...(request.body !== undefined && {
        'content-type': request.contentType ?? 'application/json',
      }),
    },
    body: request.body === undefined ? null : JSON.stringify(request.body),
  }
}

function withIdentity(
  request: Dispatcher.RequestOptions,
  { token, impersonate }: KubeClientOptions,
): Dispatcher.RequestOptions {
  if (token === undefined && !impersonate) return request
  const headers = {
    ...(request.headers as Record<string, string>),
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
    ...(impersonate && {
      'impersonate-user': impersonate.user,
      'impersonate-group': impersonate.group,
    }),
  }
  return { ...request, headers }
}

function queryString(query: Query): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined)
  if (given.length === 0) return ''
  const pairs = given.map(([name, value]): [string, string] => [name, String(value)])
  return `?${new URLSearchParams(pairs).toString()}`
}

function asNetworkError(
  error: unknown,
  method: string,
  path: string,
  { wording }: KubeClientOptions,
): KubeNetworkError | KubeApiError {
  if (error instanceof KubeApiError || error instanceof KubeNetworkError) return error
  const failure = new KubeNetworkError(failureReason(error), `${method} ${path}`, error)
  if (wording) failure.message = wording(method, path, failure)
  return failure
}

function asApiError(status: number, text: string, request: string): KubeApiError {
  try {
    return statusError(JSON.parse(text), request, status)
  } catch {
    return new KubeApiError(status, '', `${request}: ${status} ${text.slice(0, 200)}`)
  }
}

function statusError(body: unknown, request: string, status = 500): KubeApiError {
  const { code, reason, message } = body as { code?: number; reason?: string; message?: string }
  return new KubeApiError(code ?? status, reason ?? '', `${request}: ${message ?? 'failed'}`)
}
