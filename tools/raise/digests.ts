/**
 * Asks registries for the digests that `toolchain/versions.json` should pin:
 * https://github.com/opencontainers/distribution-spec/blob/main/spec.md#pulling-manifests
 */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import type { Upstream } from '../../src/install/toolchain/versions.ts'
import { errorBody, HalabError, isHalabError } from '../../src/lib/errors.ts'

/** Registries need not accept a larger manifest. */
const MAX_BYTES = 4 << 20
const TIMEOUT_MS = 60_000
const INDEX_TYPES = [
  'application/vnd.oci.image.index.v1+json',
  'application/vnd.docker.distribution.manifest.list.v2+json',
].join(', ')

const platform = z.object({ os: z.string(), architecture: z.string() })
const INDEX = z.object({ manifests: z.array(z.object({ platform: platform.optional() })) })
const TOKEN = z.object({ token: z.string() })

/** Returns the digest of each image by `repository:tag`. Throws `download-unreachable`, `bad-image`, `pin-changed`. */
export async function digestsOf(
  { images = [], digests: pinned = {}, version }: Upstream,
  say: (line: string) => void,
): Promise<Record<string, string>> {
  const digests: Record<string, string> = {}
  for (const repository of images) {
    const image = `${repository}:${version}`
    const digest = digestOfIndex(image, await manifestOf(repository, version))
    if ((pinned[image] ?? digest) !== digest)
      throw new HalabError('pin-changed', `${image} no longer has the digest ${pinned[image]}`, {
        hint: 'Ask the publisher why the image has changed.',
      })
    digests[image] = digest
    say(`${image} has the digest ${digest}`)
  }
  return digests
}

/** One pin serves both architectures, so the manifest must list both. Throws `bad-image`. */
export function digestOfIndex(image: string, manifest: Uint8Array): string {
  const listed = INDEX.safeParse(jsonIn(manifest)).data?.manifests ?? []
  const has = (arch: string) =>
    listed.some(({ platform }) => platform?.os === 'linux' && platform.architecture === arch)
  if (!has('amd64') || !has('arm64'))
    throw new HalabError('bad-image', `${image} is not an index of images for amd64 and arm64`)
  return `sha256:${createHash('sha256').update(manifest).digest('hex')}`
}

async function manifestOf(repository: string, tag: string): Promise<Uint8Array> {
  const [host = '', ...path] = repository.split('/')
  // Like container engines, use no TLS for a registry on this machine.
  const scheme = host.startsWith('127.0.0.1:') ? 'http' : 'https'
  try {
    const first = await ask(`${scheme}://${host}/v2/${path.join('/')}/manifests/${tag}`)
    if (first.status !== 401) return await bodyOf(first)
    const token = await tokenFor(first.headers.get('www-authenticate') ?? '')
    // The name may redirect to another registry, and a redirect to another host drops the token.
    return await bodyOf(await ask(first.url, { authorization: `Bearer ${token}` }))
  } catch (cause) {
    const why = isHalabError(cause) ? cause.message : `${errorBody(cause).message} (${host})`
    throw new HalabError('download-unreachable', `${repository}:${tag}: ${why}`, { cause })
  }
}

/** Public images need a token, too, but no account. */
async function tokenFor(challenge: string): Promise<string> {
  const field = (name: string) => new RegExp(`\\b${name}="([^"]*)"`).exec(challenge)?.[1] ?? ''
  const url = new URL(field('realm'))
  for (const name of ['service', 'scope']) url.searchParams.set(name, field(name))
  return TOKEN.parse(jsonIn(await bodyOf(await ask(url.href)))).token
}

const ask = (url: string, headers: Record<string, string> = {}): Promise<Response> =>
  fetch(url, {
    headers: { accept: INDEX_TYPES, ...headers },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  })

async function bodyOf({ url, status, body }: Response): Promise<Uint8Array> {
  const refuse = (what: string) => new HalabError('download-unreachable', `${url} ${what}`)
  if (status !== 200) throw refuse(`was answered with ${status}`)
  const chunks: Uint8Array[] = []
  let bytes = 0
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
    bytes += chunk.length
    if (bytes > MAX_BYTES) throw refuse(`has more than ${MAX_BYTES} bytes`)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

function jsonIn(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(Buffer.from(bytes).toString())
  } catch {
    return undefined
  }
}
