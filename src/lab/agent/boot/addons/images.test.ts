import { expect, test } from 'vitest'
import type { ExecResult, Node } from '../../../engines/types.ts'
import { pullImages } from './images.ts'
import type { KubeObject } from './kube-object.ts'

const { signal } = new AbortController()
const [PROXY, CONTROLLER] = ['registry.test/proxy:1', 'registry.test/controller:1']

function deployment(name: string): KubeObject {
  const spec = { initContainers: [{ image: PROXY }], containers: [{ image: CONTROLLER }] }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { template: { spec } },
  }
}
const OBJECTS = [
  deployment('one'),
  deployment('two'),
  { apiVersion: 'v1', kind: 'Service', metadata: { name: 'one' }, spec: {} },
]

/** A node that has the images `has`, and whose pulls end with `result`. */
function node(role: Node['role'], has: readonly string[], result: Partial<ExecResult> = {}) {
  const pulled: string[] = []
  const tagged: (readonly string[])[] = []
  const fine = { exitCode: 0, signal: null, stdout: '', stderr: '', timedOut: false }
  async function exec(argv: readonly string[]): Promise<ExecResult> {
    const image = argv.at(-1) ?? ''
    if (argv.includes('tag')) {
      tagged.push(argv.slice(-2))
      return fine
    }
    if (!argv.includes('pull')) return { ...fine, exitCode: has.includes(image) ? 0 : 1 }
    pulled.push(image)
    return { ...fine, ...result }
  }
  return { name: 'w-1', role, exec, pulled, tagged }
}

test('each worker pulls each image that it lacks, once', async () => {
  const nodes = [node('worker', []), node('worker', [PROXY]), node('control-plane', [])]
  await pullImages(nodes, OBJECTS, signal)
  expect(nodes.map(({ pulled }) => pulled)).toEqual([[PROXY, CONTROLLER], [CONTROLLER], []])
})

test('a pinned image is pulled by its digest and gets its tag, unless the node has it', async () => {
  const digests = { [PROXY]: 'sha256:aa', [CONTROLLER]: 'sha256:bb' }
  const worker = node('worker', [CONTROLLER])
  await pullImages([worker], OBJECTS, signal, digests)
  expect(worker.pulled).toEqual(['registry.test/proxy@sha256:aa'])
  expect(worker.tagged).toEqual([['registry.test/proxy@sha256:aa', PROXY]])

  const refused = node('worker', [], { exitCode: 1, stderr: 'not found' })
  await expect(pullImages([refused], OBJECTS, signal, digests)).rejects.toThrow('@sha256:aa')
  expect([refused.pulled.length, refused.tagged]).toEqual([1, []])
})

test('a pull that fails is reported with the node, the image and the reason', async () => {
  const offline = node('worker', [], { exitCode: 1, stderr: 'a warning\nno such host\n' })
  await expect(pullImages([offline], OBJECTS, signal)).rejects.toMatchObject({
    code: 'image-missing',
    message: `w-1 could not pull ${PROXY}: no such host`,
    hint: expect.stringContaining('can reach registry.test.') as string,
  })
})

test('a pull that takes too long is reported as such', async () => {
  const slow = node('worker', [], { exitCode: null, timedOut: true })
  await expect(pullImages([slow], OBJECTS, signal)).rejects.toThrow(/took more than \d+ minutes/)
})
