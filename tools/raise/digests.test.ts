import { readFileSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import { sha256 } from '../../src/install/toolchain/testing/publisher.ts'
import { linkerdRelease } from '../../src/install/toolchain/versions.ts'
import { linkerdValues } from '../../src/lab/blueprint/linkerd/index.ts'
import { digestOfIndex, digestsOf } from './digests.ts'
import { TABLE_FILE, withDigests } from './table.ts'

const indexOf = (...architectures: string[]) =>
  JSON.stringify({
    manifests: architectures.map((architecture) => ({ platform: { os: 'linux', architecture } })),
  })
const INDEX = indexOf('amd64', 'arm64')
const quiet = () => undefined

async function listen(listener: RequestListener): Promise<string> {
  const server = createServer(listener)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => server.close().closeAllConnections())
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

/** A project whose image is on a registry that wants a token, behind a name that only redirects. */
async function published(manifest: string) {
  const registry: string = await listen(({ url, headers }, response) => {
    const challenge = `Bearer realm="http://${registry}/token",service="mock",scope="pull"`
    if (url === '/token?service=mock&scope=pull') response.end('{"token":"open"}')
    else if (headers.authorization !== 'Bearer open')
      response.writeHead(401, { 'www-authenticate': challenge }).end()
    else if (url === '/v2/mesh/proxy/manifests/1' && headers.accept?.includes('image.index'))
      response.end(manifest)
    else response.writeHead(404).end()
  })
  const name = await listen(({ url }, response) =>
    response.writeHead(307, { location: `http://${registry}${url}` }).end(),
  )
  return { ...linkerdRelease, version: '1', images: [`${name}/mesh/proxy`], digests: {} }
}

test('the digest is that of the index, and a pin is confirmed but never replaced', async () => {
  const project = await published(INDEX)
  const image = `${project.images[0]}:1`
  const digests = await digestsOf(project, quiet)
  expect(digests).toEqual({ [image]: `sha256:${sha256(Buffer.from(INDEX))}` })
  expect(await digestsOf({ ...project, digests }, quiet)).toEqual(digests)
  const changed = digestsOf({ ...project, digests: { [image]: 'sha256:00' } }, quiet)
  await expect(changed).rejects.toMatchObject({ code: 'pin-changed' })
})

test('an unknown tag, a missing architecture and a huge answer give no pin', async () => {
  const unknown = { ...(await published(INDEX)), version: '2' }
  await expect(digestsOf(unknown, quiet)).rejects.toThrow('answered with 404')
  await expect(digestsOf(await published(indexOf('amd64')), quiet)).rejects.toThrow('not an index')
  const huge = await published(INDEX.padEnd(5 << 20))
  await expect(digestsOf(huge, quiet)).rejects.toThrow('has more than')
})

test('any other answer is refused as a bad image', () => {
  const answers = fc.oneof(
    fc.uint8Array(),
    fc.jsonValue().map((manifests) => Buffer.from(JSON.stringify({ manifests }))),
  )
  fc.assert(
    fc.property(answers, (bytes) => {
      expect(() => digestOfIndex('a', bytes)).toThrow('not an index')
    }),
  )
})

test('only the digests are written, and those of an earlier version are removed', () => {
  const table = readFileSync(TABLE_FILE, 'utf8')
  const before = JSON.parse(table) as Record<string, object>
  const digests = { 'a:2': 'sha256:02' }
  const pinned = withDigests(withDigests(table, 'linkerd', { 'a:1': 'x' }), 'linkerd', digests)
  expect(JSON.parse(pinned)).toEqual({ ...before, linkerd: { ...before['linkerd'], digests } })
})

test('the images that get pins are those that labs run', () => {
  const { controllerImage, proxy, linkerdVersion } = linkerdValues({ ha: true })
  expect(linkerdRelease).toMatchObject({
    version: linkerdVersion,
    images: [controllerImage, proxy.image.name],
  })
})
