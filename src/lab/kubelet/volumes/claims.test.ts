import { existsSync, mkdirSync } from 'node:fs'
import { expect, test, vi } from 'vitest'
import type { KubeClient, KubePersistentVolume, KubePod } from '../../../lib/kube-client/index.ts'
import { createFakeNode } from '../testing/fake-node.ts'
import { claimPaths, containerMounts, createVolumes, type VolumesContext } from './index.ts'
import { allowsNode } from './node-affinity.ts'

type Spec = NonNullable<KubePersistentVolume['spec']>

const NODE = { metadata: { labels: { disk: 'ssd', cores: '4' } } }
const selector = (key: string, operator: string, ...values: string[]) => ({
  nodeSelectorTerms: [{ matchExpressions: [{ key, operator, values }] }],
})

function claimsWith(spec: Spec, phase = 'Bound') {
  const objects: Record<string, object> = {
    '/api/v1/namespaces/shop/persistentvolumeclaims/data': {
      metadata: { uid: '1' },
      spec: { volumeName: 'disk' },
      status: { phase },
    },
    '/api/v1/persistentvolumes/disk': { spec: { claimRef: { uid: '1' }, ...spec } },
    '/api/v1/nodes/w-1': NODE,
  }
  const client = { get: async (path: string) => objects[path] } as KubeClient
  return claimPaths(client, 'w-1', new AbortController().signal)
}

test.each<[Spec, object]>([
  [{ local: { path: '/mnt/a' } }, { path: '/mnt/a', type: 'Directory' }],
  [{ hostPath: { path: '/data//a', type: '' } }, { path: '/data/a', type: '' }],
])('the volume %j is mounted from %j', async (spec, path) => {
  expect(await claimsWith(spec)('shop', 'data')).toEqual(path)
})

test.each<[Spec, RegExp]>([
  [{ nfs: { server: 'a', path: '/' } }, /neither local nor a hostPath/],
  [{ local: { path: '/mnt/a' }, volumeMode: 'Block' }, /is a block device/],
  [{ local: { path: '/mnt/a' }, claimRef: { uid: '2' } }, /not bound to the claim data/],
  [{ nodeAffinity: { required: selector('disk', 'In', 'hdd') } }, /does not match w-1/],
  ...['/', '/variable', '/var/../../usr', '../var', '/dev/sdb'].map((path): [Spec, RegExp] => [
    { hostPath: { path } },
    /not on a disk of this node/,
  ]),
])('the volume %j is refused', async (spec, why) => {
  await expect(claimsWith(spec)('shop', 'data')).rejects.toThrow(why)
})

test('a claim that is not bound is refused', async () => {
  await expect(claimsWith({}, 'Pending')('shop', 'data')).rejects.toThrow(/PVC is not bound/)
})

test.each([
  [selector('disk', 'In', 'hdd', 'ssd'), true],
  [selector('disk', 'NotIn', 'ssd'), false],
  [selector('zone', 'NotIn', 'a'), true],
  [selector('constructor', 'Exists'), false],
  [selector('zone', 'DoesNotExist'), true],
  [selector('cores', 'Gt', '2'), true],
  [selector('cores', 'Lt', '2'), false],
  [selector('disk', 'Like', 'ssd'), false],
])('the affinity %j allows the node: %s', (required, expected) => {
  expect(allowsNode(required, NODE)).toBe(expected)
})

test.each([false, true])(
  'a claim with readOnly %s is read once, is mounted, and outlives its Pod',
  async (readOnly) => {
    await using node = createFakeNode({
      name: 'w-1',
      role: 'worker',
      address: '127.0.0.31',
      podCidr: '127.0.31.0/24',
    })
    mkdirSync(node.path('/var/disk'))
    mkdirSync(node.path('/var/lib/kubelet/pods/p'), { recursive: true })
    const claims = vi.fn(claimsWith({ local: { path: '/var/disk' } }))
    const context = { node, claims, tokens: { forget: () => undefined } }
    const volumes = createVolumes(context as unknown as VolumesContext)
    const container = { name: 'db', volumeMounts: [{ name: 'data', mountPath: '/store' }] }
    const pod: KubePod = {
      metadata: { namespace: 'shop', uid: 'p' },
      spec: {
        containers: [container],
        volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data', readOnly } }],
      },
    }
    await volumes.prepare(pod)
    await volumes.prepare(pod)
    expect(claims).toHaveBeenCalledOnce()
    expect(await containerMounts(node, volumes.withClaims(pod), container, {})).toEqual([
      { from: '/var/disk', to: '/store', readOnly },
    ])
    await volumes.remove('p')
    expect(existsSync(node.path('/var/disk'))).toBe(true)
  },
)
