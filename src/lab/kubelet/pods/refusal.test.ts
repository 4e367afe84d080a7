import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { KubeContainer, KubePod } from '../../../lib/kube-client/index.ts'
import { knownImages } from '../runtime/images.ts'
import { refusal } from './refusal.ts'
import { UNENFORCED, unenforced } from './unenforced.ts'

const images = knownImages()

function pod(
  container: Partial<KubeContainer>,
  spec: Partial<NonNullable<KubePod['spec']>> = {},
  namespace = 'default',
): KubePod {
  const containers = [{ name: 'web', image: 'halab.dev/web:1', ...container }]
  return { metadata: { name: 'web', namespace }, spec: { containers, ...spec } }
}

test.each<[string, KubePod, RegExp]>([
  ['privilege', pod({ securityContext: { privileged: true } }), /web is privileged/],
  [
    'a generic ephemeral volume',
    pod({}, { volumes: [{ name: 'data', ephemeral: {} }] }),
    /volume data is of the kind ephemeral/,
  ],
  [
    'a volume of the network',
    pod({}, { volumes: [{ name: 'data', nfs: { server: 'a', path: '/' } }] }),
    /of the kind nfs/,
  ],
  [
    'an unknown projection',
    pod(
      {},
      {
        volumes: [{ name: 'ca', projected: { sources: [{ clusterTrustBundle: { path: 'a' } }] } }],
      },
    ),
    /a projection of clusterTrustBundle/,
  ],
  ['a block device', pod({ volumeDevices: [{ name: 'a', devicePath: '/dev/a' }] }), /block device/],
  ['a device', pod({ resources: { limits: { 'nvidia.com/gpu': '1' } } }), /nvidia[.]com.gpu/],
  ['a port of the node', pod({ ports: [{ containerPort: 80, hostPort: 8080 }] }), /hostPort 8080/],
  ['another runtime', pod({}, { runtimeClassName: 'gvisor' }), /gvisor/],
  [
    'a profile of the node',
    pod({}, { securityContext: { seccompProfile: { type: 'Localhost', localhostProfile: 'a' } } }),
    /web uses a seccompProfile/,
  ],
  ['another system', pod({}, { os: { name: 'windows' } }), /windows/],
])('%s is refused', (_, refused, why) => {
  expect(refusal(refused, images)).toMatch(why)
})

test('Pods that the course itself runs are not refused', () => {
  expect(
    refusal(pod({ resources: { requests: { cpu: '1' }, limits: { memory: '9Mi' } } }), images),
  ).toBe(null)
  const volumes = [
    { name: 'a', emptyDir: {} },
    { name: 'b', configMap: { name: 'b' } },
  ]
  expect(refusal(pod({}, { volumes }), images)).toBe(null)
  const proxy = { image: 'registry.k8s.io/kube-proxy:v1', securityContext: { privileged: true } }
  expect(refusal(pod(proxy, {}, 'kube-system'), images)).toBe(null)
  expect(refusal(pod(proxy), images)).toMatch(/privileged/)
  const own = { ...proxy, image: 'halab.dev/web:1' }
  expect(refusal(pod(own, {}, 'kube-system'), images)).toMatch(/privileged/)
  const ports = [{ containerPort: 80, hostPort: 80 }]
  expect(refusal(pod({ ports }, { hostNetwork: true }), images)).toBe(null)
})

test('settings without an effect are listed', () => {
  expect(unenforced(pod({ resources: { limits: { memory: '9Mi' } } }))).toEqual([])
  const container = {
    resources: { limits: { cpu: '1', memory: '9Mi' } },
    securityContext: {
      runAsNonRoot: true,
      readOnlyRootFilesystem: true,
      runAsGroup: 9,
      seccompProfile: { type: 'RuntimeDefault' },
      capabilities: { add: ['NET_ADMIN'] },
    },
  }
  const volumes = [{ name: 'a', emptyDir: { medium: 'Memory', sizeLimit: '9Mi' } }]
  const securityContext = { runAsUser: 9, fsGroup: 9, supplementalGroups: [9] }
  const spec = { volumes, securityContext, hostUsers: false }
  expect(unenforced(pod(container, spec))).toEqual([
    'limits.cpu',
    ...['runAsUser', 'runAsNonRoot', 'runAsGroup', 'fsGroup', 'supplementalGroups'],
    ...['readOnlyRootFilesystem', 'capabilities', 'seccompProfile', 'hostUsers'],
    ...['emptyDir.sizeLimit', 'emptyDir.medium'],
  ])
})

test('settings for host names, mounts and SELinux are listed, too', () => {
  const volumeMounts = [{ name: 'a', mountPath: '/a', mountPropagation: 'HostToContainer' }]
  const securityContext = { seLinuxOptions: { level: 's0' } }
  const spec = { securityContext, setHostnameAsFQDN: true, resources: { limits: { cpu: '1' } } }
  expect(unenforced(pod({ volumeMounts }, spec))).toEqual([
    ...['spec.resources.limits', 'seLinuxOptions', 'setHostnameAsFQDN', 'mountPropagation'],
  ])
})

test('the settings of addons and of their sidecars are not listed', () => {
  const securityContext = { runAsNonRoot: true }
  expect(unenforced(pod({ securityContext }, {}, 'knative-serving'))).toEqual([])
  const initContainers = [{ name: 'linkerd-proxy', securityContext }]
  const volumes = [{ name: 'linkerd-identity-end-entity', emptyDir: { medium: 'Memory' } }]
  expect(unenforced(pod({}, { initContainers, volumes }))).toEqual([])
})

test('the manual lists every setting without an effect', () => {
  const manual = readFileSync(new URL('../../../../docs/engines.md', import.meta.url), 'utf8')
  for (const field of Object.keys(UNENFORCED)) expect(manual).toContain(`\`${field}\``)
})
