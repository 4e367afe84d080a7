import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import { createAuthority, type PemPair } from '../../cluster/certificates.ts'
import { KUBELET_KUBECONFIG } from '../../cluster/facts.ts'
import { kubeconfig } from '../../cluster/kubeconfig.ts'
import { createFakeNode, type FakeNode } from '../testing/fake-node.ts'
import { readKubeconfig } from './kubeconfig.ts'

const CLIENT = '/etc/kubernetes/client.pem'
let node: FakeNode
let ca: string
let client: PemPair
let text: string

const write = (path: string, content: string) => writeFileSync(node.path(path), content)

beforeAll(async () => {
  const authority = await createAuthority('kubernetes')
  ca = authority.pem.cert
  client = await authority.issue({ commonName: 'system:node:w-1', usages: ['client'] })
  text = kubeconfig('https://lb:6443', ca, 'system:node:w-1', { file: CLIENT })
})
beforeEach(() => {
  node = createFakeNode({ name: 'w-1', role: 'worker', address: '127.0.0.1', podCidr: '' })
  mkdirSync(node.path('/etc/kubernetes'))
  write('/etc/hosts', '# 172.30.0.9 lb\n::1 lb\n172.30.0.10 balancer lb\n')
  write(CLIENT, client.cert + client.key)
  write(KUBELET_KUBECONFIG, text)
})
afterEach(() => node[Symbol.asyncDispose]())

test('the server’s name is looked up on the node, and certificates are read from its files', () => {
  const both = client.cert + client.key
  const server = { host: 'lb', address: '172.30.0.10', port: 6443 }
  expect(readKubeconfig(node)).toEqual({ ...server, ca, cert: both, key: both })
})

test('another server and embedded certificates are used', () => {
  write(KUBELET_KUBECONFIG, kubeconfig('https://172.30.0.12:6444', ca, 'other', client))
  const { cert, key } = client
  expect(readKubeconfig(node)).toEqual({ host: '172.30.0.12', port: 6444, ca, cert, key })
})

test.each([
  ['https://lb:6443', 'lb:6443', 'does not have the form https://HOST:PORT'],
  [
    'current-context: ',
    'current-context: x',
    'context "xsystem:node:w-1@kubernetes" was not found',
  ],
  ['current-context', 'context', 'it needs current-context'],
  ['client.pem', 'gone.pem', 'open /etc/kubernetes/gone.pem: no such file or directory'],
  ['client-key', 'key', 'neither client-key nor client-key-data'],
  ['kind: Config', 'kind: [', 'invalid kubeconfig'],
])('a kubeconfig in which %s became %s is refused', (before, after, why) => {
  write(KUBELET_KUBECONFIG, text.replace(before, after))
  expect(() => readKubeconfig(node)).toThrow(why)
})

test('a damaged certificate and a missing kubeconfig are refused', () => {
  write(CLIENT, 'damaged')
  expect(() => readKubeconfig(node)).toThrow(/invalid kubeconfig.*PEM/)
  rmSync(node.path(KUBELET_KUBECONFIG))
  expect(() => readKubeconfig(node)).toThrow('kubelet.conf: no such file or directory')
})
