/** The provisioner, with the files of a fake node and an API that only stores objects. */
import { existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { KubeClaim, KubeClient, KubeEvent } from '../../../lib/kube-client/index.ts'
import type { KubeNode, KubePersistentVolume } from '../../../lib/kube-client/index.ts'
import { KubeApiError } from '../../../lib/kube-client/kube-error.ts'
import { DEFAULT_STORAGE_CLASS, PROVISIONER, VOLUMES_FOLDER } from '../../blueprint/storage.ts'
import { createFakeNode } from '../../kubelet/testing/fake-node.ts'
import { storageOf } from './index.ts'
import { claimRefusal, SELECTED_NODE, volumeFor, WANTED_PROVISIONER } from './local-volume.ts'

const CLAIMS = '/api/v1/persistentvolumeclaims'
const VOLUME = '/api/v1/persistentvolumes/pvc-1'
const FOLDER = `${VOLUMES_FOLDER}/pvc-1_shop_data`
const W1 = { name: 'w-1', role: 'worker', address: '127.0.0.31', podCidr: '127.0.31.0/24' } as const
const PATIENTLY = { timeout: 30_000 }

const nodeThatIs = (ready: string, address: string = W1.address): KubeNode => ({
  metadata: { name: 'w-1' },
  status: {
    addresses: [{ type: 'InternalIP', address }],
    conditions: [{ type: 'Ready', status: ready }],
  },
})
const claimOf = (name = 'data', provisioner = PROVISIONER): KubeClaim => ({
  metadata: {
    name,
    namespace: 'shop',
    uid: '1',
    annotations: { [WANTED_PROVISIONER]: provisioner, [SELECTED_NODE]: 'w-1' },
  },
  spec: { storageClassName: 'standard', accessModes: ['ReadWriteOnce'] },
})
function released(more: KubePersistentVolume['spec'] = {}): KubePersistentVolume {
  const volume = volumeFor(claimOf(), DEFAULT_STORAGE_CLASS, nodeThatIs('True'))
  return { ...volume, spec: { ...volume.spec, ...more }, status: { phase: 'Released' } }
}
/** A claim that needs nothing, but makes the provisioner start. */
const IDLE = { [`${CLAIMS}/idle`]: { metadata: { uid: 'idle' } } }

function labWith(more: Record<string, object>) {
  const objects = new Map<string, object>([
    ['/apis/storage.k8s.io/v1/storageclasses/standard', DEFAULT_STORAGE_CLASS],
    ['/api/v1/nodes/w-1', nodeThatIs('True')],
    ...Object.entries(more),
  ])
  const below = (path: string) =>
    [...objects].flatMap(([key, object]) => (key.includes(`${path}/`) ? [object] : []))
  const watched: string[] = []
  const client = {
    list: async (path: string) => ({ items: below(path) }),
    async *watch(path: string) {
      watched.push(path)
      yield* []
    },
    get: async (path: string) =>
      objects.get(path) ?? Promise.reject(new KubeApiError(404, 'NotFound', 'not found')),
    create: async (path: string, body: KubeEvent) =>
      objects.set(`${path}/${body.metadata.name}`, body),
    delete: async (path: string) => objects.delete(path),
  } as unknown as KubeClient
  const node = createFakeNode(W1)
  const over = new AbortController()
  onTestFinished(async () => {
    over.abort()
    await node[Symbol.asyncDispose]()
  })
  const api = { servers: new Map([['cp-1', client]]), onLost: () => () => undefined }
  const events = () =>
    (below('/events') as KubeEvent[]).map(({ reason, message }) => `${reason}: ${message}`)
  return {
    objects,
    node,
    watched,
    start: () => storageOf(new Map([['w-1', node]]))(api, over.signal),
    reported: (text: RegExp) =>
      vi.waitFor(() => expect(events()).toContainEqual(expect.stringMatching(text)), PATIENTLY),
    deleted: () => vi.waitFor(() => expect(objects.has(VOLUME)).toBe(false), PATIENTLY),
  }
}

test('a lab without claims watches no volumes', async () => {
  const { start, watched } = labWith({})
  start()
  await vi.waitFor(() => expect(watched.length).toBeGreaterThan(2), PATIENTLY)
  expect(new Set(watched)).toEqual(new Set([CLAIMS]))
})

test('a claim gets a folder and a volume when its node is back', async () => {
  const lab = labWith({ [`${CLAIMS}/a`]: claimOf(), '/api/v1/nodes/w-1': nodeThatIs('Unknown') })
  lab.start()
  await lab.reported(/^ProvisioningFailed: The node w-1 does not answer/)
  expect(lab.objects.has(VOLUME)).toBe(false)
  lab.objects.set('/api/v1/nodes/w-1', nodeThatIs('True'))
  await lab.reported(/^ProvisioningSucceeded/)
  expect(existsSync(lab.node.path(FOLDER))).toBe(true)
  expect(lab.objects.get(VOLUME)).toMatchObject({
    spec: {
      hostPath: { path: FOLDER },
      claimRef: { namespace: 'shop', name: 'data', uid: '1' },
      nodeAffinity: {
        required: { nodeSelectorTerms: [{ matchExpressions: [{ values: ['w-1'] }] }] },
      },
    },
  })
})

test('a claim with the longest name gets a folder', async () => {
  const lab = labWith({ [`${CLAIMS}/a`]: claimOf('a'.repeat(253)) })
  lab.start()
  await lab.reported(/^ProvisioningSucceeded/)
  expect(readdirSync(lab.node.path(VOLUMES_FOLDER))).toHaveLength(1)
})

test.each<[RegExp, Record<string, object>]>([
  [/^NoProvisioner: .* example.com\/a/, { [`${CLAIMS}/a`]: claimOf('data', 'example.com/a') }],
  [/no valid name/, { [`${CLAIMS}/a`]: claimOf('../../../log/a') }],
  [
    /not a machine of this lab/,
    { [`${CLAIMS}/a`]: claimOf(), '/api/v1/nodes/w-1': nodeThatIs('True', '127.0.0.99') },
  ],
])('nothing is created for a claim that gets the Event %s', async (event, objects) => {
  const lab = labWith(objects)
  lab.start()
  await lab.reported(event)
  expect(lab.objects.has(VOLUME)).toBe(false)
  expect(existsSync(lab.node.path(VOLUMES_FOLDER))).toBe(false)
})

test.each<[NonNullable<KubeClaim['spec']>, RegExp]>([
  [{ accessModes: ['ReadWriteOnce', 'ReadOnlyMany'] }, /cannot be ReadOnlyMany/],
  [{ volumeMode: 'Block' }, /no block devices/],
  [{ selector: {} }, /selector/],
  [{ dataSource: { kind: 'PersistentVolumeClaim', name: 'old' } }, /cannot copy/],
])('a claim with %j is refused', (spec, why) => {
  expect(claimRefusal({ spec }, DEFAULT_STORAGE_CLASS)).toMatch(why)
})

test('a class must wait for the scheduler', () => {
  const claim = { spec: { accessModes: ['ReadWriteOncePod'] } }
  expect(claimRefusal(claim, DEFAULT_STORAGE_CLASS)).toBeNull()
  const immediate = { ...DEFAULT_STORAGE_CLASS, volumeBindingMode: 'Immediate' }
  expect(claimRefusal(claim, immediate)).toMatch(/WaitForFirstConsumer/)
})

test('a released volume is deleted when its node is back, without following links', async () => {
  const lab = labWith({ ...IDLE, [VOLUME]: released(), '/api/v1/nodes/w-1': nodeThatIs('Unknown') })
  mkdirSync(lab.node.path(FOLDER), { recursive: true })
  symlinkSync(lab.node.path('/var'), lab.node.path(`${FOLDER}/link`))
  lab.start()
  await lab.reported(/^VolumeFailedDelete: The node w-1 does not answer/)
  expect(existsSync(lab.node.path(FOLDER))).toBe(true)
  lab.objects.set('/api/v1/nodes/w-1', nodeThatIs('True'))
  await lab.deleted()
  expect(readdirSync(lab.node.path(VOLUMES_FOLDER))).toEqual([])
  expect(existsSync(lab.node.path('/var/log'))).toBe(true)
})

test('the volume of a deleted Node is deleted, and its files stay', async () => {
  const lab = labWith({ ...IDLE, [VOLUME]: released() })
  lab.objects.delete('/api/v1/nodes/w-1')
  mkdirSync(lab.node.path(FOLDER), { recursive: true })
  lab.start()
  await lab.deleted()
  expect(existsSync(lab.node.path(FOLDER))).toBe(true)
})

test.each(['/var/log', VOLUMES_FOLDER, `${FOLDER}/../../log`, `${VOLUMES_FOLDER}/pvc-2_shop_data`])(
  'a volume with the path %s is not deleted',
  async (path) => {
    const lab = labWith({ ...IDLE, [VOLUME]: released({ hostPath: { path } }) })
    mkdirSync(lab.node.path(path), { recursive: true })
    lab.start()
    await lab.reported(/^VolumeFailedDelete: The provisioner did not create this volume/)
    expect(existsSync(lab.node.path(path))).toBe(true)
    expect(lab.objects.has(VOLUME)).toBe(true)
  },
)

test('nothing is created or deleted through a link that leads out of the node', async () => {
  await using other = createFakeNode({ ...W1, name: 'w-2' })
  mkdirSync(other.path('/home/pvc-1_shop_data'))
  const lab = labWith({ [`${CLAIMS}/a`]: claimOf('new'), [VOLUME]: released() })
  symlinkSync(other.path('/home'), lab.node.path(VOLUMES_FOLDER))
  lab.start()
  await lab.reported(/^ProvisioningFailed: .* leads out of the node/)
  await lab.reported(/^VolumeFailedDelete: .* leads out of the node/)
  expect(readdirSync(other.path('/home'))).toEqual(['pvc-1_shop_data'])
})
