/**
 * Downloads a file over HTTP. An interrupted download continues where it stopped, and each file is verified before it
 * is used.
 */
import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { open, rm, stat } from 'node:fs/promises'
import { pipeline } from 'node:stream/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import * as tls from 'node:tls'
import type { RequestInit, Response } from 'undici'
import { errorBody, HalabError, isHalabError } from '../../lib/errors.ts'
import {
  ATTEMPTS,
  CONNECT_TIMEOUT_MS,
  EMPTY_ATTEMPTS,
  FIRST_RETRY_MS,
  HEADERS_TIMEOUT_MS,
  LATER_EMPTY_ATTEMPTS,
  PATIENT_CONNECT_TIMEOUT_MS,
  STALL_TIMEOUT_MS,
} from './limits.ts'

/** Opens a connection to a server, and checks its certificate. */
export type Connect = () => Promise<tls.TLSSocket>

export interface DownloadOptions {
  /** Replaces the proxy and the usual check of the certificate. */
  readonly connect?: Connect
  readonly headers?: Readonly<Record<string, string>>
  readonly signal?: AbortSignal | undefined
  /** Called as data arrives. `have`: bytes on disk. `of`: the total, or null if the server does not report it. */
  readonly onBytes?: (have: number, of: number | null) => void
}

/**
 * HTTP clients, by their connection timeout or their own way to connect. They are loaded only when something is downloaded, because loading them
 * takes longer than loading the rest of halab.
 */
const clients = new Map<number | Connect, ReturnType<typeof loadClient>>()

async function loadClient(way: number | Connect) {
  const { Agent, EnvHttpProxyAgent, fetch } = await import('undici')
  trustTheMachine()
  const settings = {
    // undici's window for HTTP/2 has 256 KiB, which allows only 3 MB/s if a round trip takes 80 ms.
    allowH2: false,
    headersTimeout: HEADERS_TIMEOUT_MS,
    bodyTimeout: STALL_TIMEOUT_MS,
  }
  const dispatcher =
    typeof way === 'number'
      ? new EnvHttpProxyAgent({ ...settings, connect: { timeout: way } })
      : new Agent({
          ...settings,
          connect: (_, done) =>
            void way().then(
              (socket) => done(null, socket),
              (error: unknown) => done(error as Error, null),
            ),
        })
  return (url: string, init: RequestInit): Promise<Response> => fetch(url, { ...init, dispatcher })
}

/**
 * Also trusts the certificates in this machine's own store, because a company's network may need them. Node supports
 * this from 24.5 on.
 */
export function trustTheMachine(): void {
  if (!('setDefaultCACertificates' in tls)) return
  const known = (['default', 'system'] as const).flatMap((store) => tls.getCACertificates(store))
  tls.setDefaultCACertificates(known)
}

/**
 * True if the error means that a server cannot be used for downloads now. The caller can then get the file in another
 * way. After any other error, the caller should stop.
 */
export function isUnreachable(error: unknown): boolean {
  return isHalabError(error) && error.code === 'download-unreachable'
}

/** Downloads a small text, e.g. a checksum file. Throws `download-unreachable`. */
export async function fetchText(url: string, signal?: AbortSignal): Promise<string> {
  try {
    return await textOf(url, CONNECT_TIMEOUT_MS, signal)
  } catch (error) {
    signal?.throwIfAborted()
    if (isRefusal(error) || ABSENT.has(codeOf(error))) throw error
    // Try once more, and wait longer for the connection: name resolution may have been slow, the connection lossy or
    // the server busy. A second attempt takes much less time than building the program.
    await sleep(FIRST_RETRY_MS, undefined, { signal })
    return await textOf(url, PATIENT_CONNECT_TIMEOUT_MS, signal)
  }
}
/**
 * Error codes after which `fetchText` does not try again, because the host will still be unreachable a moment later.
 */
const ABSENT = new Set(['ENOTFOUND', 'ECONNREFUSED', 'ENETUNREACH', 'EHOSTUNREACH'])

async function textOf(url: string, connectMs: number, signal?: AbortSignal): Promise<string> {
  const response = await request(url, { way: connectMs }, signal)
  if (response.status !== 200) throw refused(url, response.status)
  return await response.text().catch((error: unknown) => {
    throw unreachable(url, error)
  })
}

/**
 * Downloads `url` to `part` and verifies its sha256. `part` is kept after an interruption, and deleted if the checksum
 * is wrong. Throws `download-unreachable`, `checksum-mismatch`, `disk-full`.
 */
export async function downloadVerified(
  url: string,
  part: string,
  sha256: string,
  options: DownloadOptions = {},
): Promise<void> {
  const resumed = (await sizeOf(part)) > 0
  await download(url, part, options)
  let actual = await sha256Of(part)
  if (actual !== sha256 && resumed) {
    // Download the whole file again. The part that already existed may belong to another file, so only a complete
    // download proves that the checksum is wrong.
    await rm(part)
    await download(url, part, options)
    actual = await sha256Of(part)
  }
  if (actual === sha256) return
  await rm(part)
  throw new HalabError(
    'checksum-mismatch',
    `${url} has the sha256 ${actual}, but ${sha256} was expected`,
    {
      hint: 'The file was changed on the way (by a proxy or a mirror) and has been deleted. Try another network, or build from source: halab toolchain --build',
    },
  )
}

/** Downloads `url` to `part`. The caller has to verify the content. Throws `download-unreachable`, `disk-full`. */
export async function download(url: string, part: string, options: DownloadOptions): Promise<void> {
  let empty = 0
  for (let attempt = 1; ; attempt++) {
    const before = await sizeOf(part)
    try {
      await continueDownload(url, part, before, options)
      return
    } catch (error) {
      options.signal?.throwIfAborted()
      if (isHalabError(error) && !isUnreachable(error)) throw error
      empty = (await sizeOf(part)) > before ? 0 : empty + 1
      // Allow more attempts if some data has arrived: the server exists, so the connection is probably interrupted only
      // for a while.
      const patience = (await sizeOf(part)) > 0 ? LATER_EMPTY_ATTEMPTS : EMPTY_ATTEMPTS
      if (empty >= patience || attempt >= ATTEMPTS || isRefusal(error)) throw error
      await sleep(FIRST_RETRY_MS * 2 ** empty, undefined, { signal: options.signal })
    }
  }
}

/** Sends one request for the missing bytes, and reads the answer to its end. */
async function continueDownload(
  url: string,
  part: string,
  have: number,
  { headers: given, connect, signal, onBytes }: DownloadOptions,
): Promise<void> {
  const headers = { ...given, ...(have > 0 && { range: `bytes=${have}-` }) }
  const response = await request(
    url,
    { headers, way: connect ?? PATIENT_CONNECT_TIMEOUT_MS },
    signal,
  )
  // Status 416 means that `part` is already complete. Its checksum will show whether it is the right file.
  if (response.status === 416 && have > 0) return
  const resumes = response.status === 206 && startOf(response) === have
  if (response.status !== 200 && !resumes) {
    await response.body?.cancel()
    throw refused(url, response.status)
  }
  let bytes = resumes ? have : 0
  const length = Number(response.headers.get('content-length')) || null
  const total = length === null ? null : bytes + length
  await using file = await open(part, resumes ? 'a' : 'w')
  try {
    // Write one chunk after the other, so that everything received is on disk when the connection breaks.
    for await (const chunk of response.body ?? []) {
      await file.write(chunk as Uint8Array)
      bytes += (chunk as Uint8Array).length
      onBytes?.(bytes, total)
    }
  } catch (error) {
    signal?.throwIfAborted()
    throw diskFull(error, part) ?? unreachable(url, error)
  }
  await file.sync()
}

async function request(
  url: string,
  { headers = {}, way }: { headers?: Record<string, string>; way: number | Connect },
  signal?: AbortSignal,
): Promise<Response> {
  try {
    const client = clients.get(way) ?? loadClient(way)
    clients.set(way, client)
    const fetch = await client
    return await fetch(url, { headers, ...(signal && { signal }) })
  } catch (error) {
    signal?.throwIfAborted()
    throw unreachable(url, error)
  }
}

function startOf(response: Response): number {
  return Number(/^bytes (\d+)-/.exec(response.headers.get('content-range') ?? '')?.[1] ?? -1)
}

/** Thrown if the server answered, but refused the request. Repeating the request immediately will not help. */
class Refusal extends Error {}

function isRefusal(error: unknown): boolean {
  return error instanceof Error && error.cause instanceof Refusal
}

function refused(url: string, status: number): HalabError {
  const isFinal = status < 500 && status !== 408 && status !== 429
  const cause = isFinal ? new Refusal(String(status)) : undefined
  return new HalabError('download-unreachable', `${url} was answered with ${status}`, { cause })
}

function unreachable(url: string, error: unknown): HalabError {
  const reason = error instanceof Error && error.cause instanceof Error ? error.cause : error
  const { host } = new URL(url)
  return new HalabError(
    'download-unreachable',
    `${host} cannot be reached (${codeOf(reason) || errorBody(reason).message})`,
    { cause: reason },
  )
}

/** The system error code, such as ENOSPC; for a HalabError, the code of its cause. */
function codeOf(error: unknown): string {
  if (isHalabError(error)) return codeOf(error.cause)
  return error instanceof Error && 'code' in error ? String(error.code) : ''
}

export function diskFull(error: unknown, path: string): HalabError | undefined {
  if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) return undefined
  return new HalabError('disk-full', `The disk is full: ${path} could not be written`, {
    hint: 'Free some space and try again; it continues where it stopped.',
    cause: error,
  })
}

/** Programs have 100 MB. Larger pieces halve the time that it takes to read them. */
const HASHED_BYTES = 1 << 20

export async function sha256Of(path: string): Promise<string> {
  const hash = createHash('sha256')
  await pipeline(createReadStream(path, { highWaterMark: HASHED_BYTES }), hash)
  return hash.digest('hex')
}

async function sizeOf(path: string): Promise<number> {
  return stat(path).then(
    ({ size }) => size,
    () => 0,
  )
}
