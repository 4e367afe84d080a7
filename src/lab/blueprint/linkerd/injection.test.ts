import { expect, test } from 'vitest'
import { decide, type Candidate, type Question } from './injection.ts'
import { INJECT, OPAQUE_PORTS } from './names.ts'
import { linkerdValues } from './values.ts'

const values = linkerdValues({ ha: true })
const pod = (annotation?: string, more: Candidate['spec'] = {}): Candidate => ({
  metadata: { ...(annotation !== undefined && { annotations: { [INJECT]: annotation } }) },
  spec: { containers: [{ name: 'web' }], ...more },
})
const ask = (object: Candidate, more: Partial<Question> = {}) =>
  decide(
    { kind: 'Pod', namespace: 'shop', object, around: {}, trustAnchors: 'abc', ...more },
    values,
  )
const within = (annotation: string) => ({ around: { [INJECT]: annotation } })

test.each([
  ['enabled', 'enabled', true],
  ['enabled', undefined, true],
  ['enabled', 'disabled', false],
  ['disabled', 'enabled', true],
  [undefined, 'enabled', true],
  ['disabled', 'disabled', false],
  [undefined, 'disabled', false],
  ['disabled', undefined, false],
  [undefined, undefined, false],
  ['ingress', undefined, true],
  ['on', undefined, false],
  ['enabled', 'yes', false],
])(
  'with injection %s on the namespace and %s on the Pod, a proxy is injected: %s',
  (around, own, proxied) => {
    const { skipped, patch } = ask(pod(own), around === undefined ? {} : within(around))
    expect(skipped === null).toBe(proxied)
    expect(patch.length > 0).toBe(proxied)
  },
)

test.each<[string, Candidate['spec']]>([
  ['the network of its node', { hostNetwork: true }],
  ['a proxy already', { initContainers: [{ name: 'linkerd-proxy' }] }],
  ['a proxy of another name', { containers: [{ name: 'x', image: 'cr.l5d.io/linkerd/proxy:1' }] }],
])('no proxy is injected into a Pod with %s', (_, spec) => {
  expect(ask(pod('enabled', spec)).skipped).not.toBeNull()
})

test('the proxy is injected as a native sidecar, before the Pod’s own init containers', () => {
  const { patch } = ask(pod('enabled', { initContainers: [{ name: 'own' }], volumes: [{}] }))
  const containers = patch.filter(({ path }) => path.startsWith('/spec/initContainers'))
  expect(containers).toMatchObject([
    { path: '/spec/initContainers/0', value: { name: 'linkerd-init' } },
    { path: '/spec/initContainers/1', value: { name: 'linkerd-proxy', restartPolicy: 'Always' } },
  ])
})

test('missing parts of a Pod are created before values are added to them', () => {
  const { patch } = ask({ spec: { containers: [] } }, within('enabled'))
  const paths = patch.map(({ path }) => path)
  for (const folder of ['/metadata/annotations', '/metadata/labels', '/spec/volumes']) {
    const first = paths.findIndex((path) => path.startsWith(folder))
    expect(paths[first], folder).toBe(folder)
  }
})

test('a Pod is labelled with the Deployment that it belongs to', () => {
  const { patch } = ask(
    {
      metadata: {
        labels: { 'pod-template-hash': 'abc12' },
        ownerReferences: [{ kind: 'ReplicaSet', name: 'web-api-abc12' }],
      },
    },
    within('enabled'),
  )
  expect(patch).toContainEqual({
    op: 'add',
    path: '/metadata/labels/linkerd.io~1proxy-deployment',
    value: 'web-api',
  })
})

test('a Pod inherits the annotation of its namespace, and gets the checksum of the trust anchors', () => {
  const annotations = ask(pod(), within('enabled')).patch.map(({ path, value }) => [path, value])
  expect(Object.fromEntries(annotations)).toMatchObject({
    '/metadata/annotations/linkerd.io~1inject': 'enabled',
    // The SHA-256 of "abc".
    '/metadata/annotations/linkerd.io~1trust-root-sha256':
      'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad',
  })
})

test('the proxy gets the ports, the mode and the capabilities of its Pod', () => {
  const capabilities = { add: ['CHOWN'], drop: ['NET_RAW', 'KILL'] }
  const db = {
    name: 'db',
    ports: [{ containerPort: 5432 }, { containerPort: 10_000 }],
    livenessProbe: { httpGet: { port: 81 } },
    readinessProbe: { httpGet: { port: 'named' } },
    securityContext: { capabilities },
  }
  const [init, proxy] = ask(pod('ingress', { containers: [db] })).patch.slice(-2)
  expect(init?.value).toMatchObject({
    securityContext: { capabilities: { add: ['NET_ADMIN', 'NET_RAW', 'CHOWN'], drop: ['KILL'] } },
  })
  expect(proxy?.value).toMatchObject({
    securityContext: { capabilities },
    env: expect.arrayContaining([
      { name: 'LINKERD2_PROXY_INBOUND_PORTS', value: '10000,5432,81' },
      { name: 'LINKERD2_PROXY_INBOUND_PORTS_DISABLE_PROTOCOL_DETECTION', value: '5432' },
      { name: 'LINKERD2_PROXY_INGRESS_MODE', value: 'true' },
      { name: 'LINKERD2_PROXY_IDENTITY_TRUST_ANCHORS', value: 'abc\n' },
    ]) as unknown,
  })
})

test('a Service gets no proxy, but its ports for server-first protocols are annotated', () => {
  const service: Candidate = { spec: { ports: [{ port: 3306 }, { port: 80, targetPort: 8080 }] } }
  const { patch, skipped } = ask(service, { kind: 'Service' })
  expect(skipped).toBe('a Service has no proxy')
  expect(patch.at(-1)).toMatchObject({
    path: `/metadata/annotations/${OPAQUE_PORTS.replace('/', '~1')}`,
    value: '3306',
  })
  expect(ask({ spec: { ports: [{ port: 80 }] } }, { kind: 'Service' }).patch).toEqual([])
})
