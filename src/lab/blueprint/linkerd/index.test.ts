import { beforeAll, expect, test } from 'vitest'
import type { LinkerdCertificates } from './certificates.ts'
import { linkerdCertificates, linkerdObjects } from './index.ts'
import { COMPONENT } from './names.ts'
import type { Manifest } from './objects.ts'

let certificates: LinkerdCertificates
beforeAll(async () => {
  certificates = await linkerdCertificates()
})
const objects = (ha: boolean) => linkerdObjects({ ha, certificates })
const ofKind = (kind: string, all: readonly Manifest[]) => all.filter((each) => each.kind === kind)
const names = (all: readonly Manifest[]) => all.map(({ metadata }) => metadata.name).sort()

interface Spec {
  readonly replicas: number
  readonly strategy: { readonly rollingUpdate: object }
  readonly template: {
    readonly metadata: { readonly labels: Readonly<Record<string, string>> }
    readonly spec: {
      readonly affinity?: { readonly podAntiAffinity: object }
      readonly containers: readonly {
        readonly name: string
        readonly resources?: object
        readonly ports?: readonly object[]
      }[]
      readonly initContainers: readonly { readonly name: string }[]
    }
  }
}
interface ServiceSpec {
  readonly selector: Readonly<Record<string, string>>
  readonly ports: readonly { readonly targetPort: number | string }[]
}
const specs = (ha: boolean) => ofKind('Deployment', objects(ha)).map(({ spec }) => spec as Spec)
const policies = (ha: boolean) =>
  objects(ha)
    .filter(({ kind }) => kind.endsWith('WebhookConfiguration'))
    .flatMap(({ webhooks }) => webhooks as { failurePolicy: string }[])
    .map(({ failurePolicy }) => failurePolicy)

test('without HA: one replica each, no anti-affinity, and webhooks that may fail', () => {
  expect(names(ofKind('Deployment', objects(false)))).toEqual([
    'linkerd-destination',
    'linkerd-identity',
    'linkerd-proxy-injector',
  ])
  for (const { replicas, template } of specs(false)) {
    expect(replicas).toBe(1)
    expect(template.spec.affinity).toBeUndefined()
    expect(template.spec.containers.some(({ resources }) => resources)).toBe(false)
  }
  expect(policies(false)).toEqual(['Ignore', 'Ignore', 'Ignore'])
  expect(ofKind('PodDisruptionBudget', objects(false))).toEqual([])
})

test('with HA: three replicas on three nodes, at most one unavailable, and webhooks that must answer', () => {
  for (const { replicas, strategy, template } of specs(true)) {
    expect(replicas).toBe(3)
    expect(strategy.rollingUpdate).toEqual({ maxUnavailable: 1, maxSurge: '25%' })
    expect(template.spec.affinity?.podAntiAffinity).toMatchObject({
      requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'kubernetes.io/hostname' }],
      preferredDuringSchedulingIgnoredDuringExecution: [
        { podAffinityTerm: { topologyKey: 'topology.kubernetes.io/zone' } },
      ],
    })
    // As in the chart, only the policy controller requests no resources.
    const asking = template.spec.containers.filter(({ name }) => name !== 'policy')
    expect(asking.every(({ resources }) => resources)).toBe(true)
  }
  expect(policies(true)).toEqual(['Fail', 'Fail', 'Fail'])
  const budgets = ofKind('PodDisruptionBudget', objects(true))
  expect(names(budgets)).toEqual(['linkerd-dst', 'linkerd-identity', 'linkerd-proxy-injector'])
  for (const { spec } of budgets) expect(spec).toMatchObject({ maxUnavailable: 1 })
})

test('the injector is called for every new Pod and Service except those of the system and Linkerd', () => {
  const [configuration] = ofKind('MutatingWebhookConfiguration', objects(true))
  const [webhook] = configuration!['webhooks'] as object[]
  expect(webhook).toMatchObject({
    rules: [{ operations: ['CREATE'], resources: ['pods', 'services'] }],
    namespaceSelector: {
      matchExpressions: [
        { key: 'config.linkerd.io/admission-webhooks', operator: 'NotIn', values: ['disabled'] },
        { key: 'kubernetes.io/metadata.name', values: ['kube-system', 'cert-manager'] },
      ],
    },
    objectSelector: {
      matchExpressions: [
        { key: 'linkerd.io/control-plane-component', operator: 'DoesNotExist' },
        { key: 'linkerd.io/cni-resource', operator: 'DoesNotExist' },
      ],
    },
    sideEffects: 'None',
    timeoutSeconds: 10,
  })
})

test('the proxy is a native sidecar everywhere except in identity, which must start before it', () => {
  const order = ofKind('Deployment', objects(true)).map(({ metadata, spec }) => {
    const { containers, initContainers } = (spec as Spec).template.spec
    return [
      metadata.name,
      initContainers.map(({ name }) => name),
      containers.map(({ name }) => name),
    ]
  })
  expect(order).toEqual([
    ['linkerd-identity', ['linkerd-init'], ['identity', 'linkerd-proxy']],
    [
      'linkerd-destination',
      ['linkerd-init', 'linkerd-proxy'],
      ['destination', 'sp-validator', 'policy'],
    ],
    ['linkerd-proxy-injector', ['linkerd-init', 'linkerd-proxy'], ['proxy-injector']],
  ])
})

test('the Secret for `linkerd upgrade` has the certificates, and only the settings that --ha changes', () => {
  const overrides = (ha: boolean) => {
    const secret = objects(ha).find(({ metadata }) => metadata.name === 'linkerd-config-overrides')
    const [data = ''] = Object.values(secret?.['data'] as Record<string, string>)
    return JSON.parse(atob(data)) as Record<string, unknown>
  }
  expect(Object.keys(overrides(false))).toEqual(['identity', 'identityTrustAnchorsPEM'])
  expect(overrides(true)['deploymentStrategy']).toEqual({ rollingUpdate: { maxUnavailable: 1 } })
})

test('port names are valid in the Kubernetes API', () => {
  const ports = JSON.stringify(objects(true)).matchAll(/"containerPort":\d+,"name":"([^"]+)"/g)
  for (const [, name = ''] of ports) expect(name).toMatch(/^[a-z0-9-]{1,15}$/)
})

test('each Service leads to a port of the Pods that it selects', () => {
  expect.hasAssertions()
  const open = new Map(
    specs(false).map(({ template: { metadata, spec } }) => [
      metadata.labels[COMPONENT],
      spec.containers.flatMap(({ ports = [] }) => ports.flatMap(Object.values)),
    ]),
  )
  for (const { metadata, spec } of ofKind('Service', objects(false))) {
    const { selector, ports } = spec as ServiceSpec
    expect(open.get(selector[COMPONENT]), metadata.name).toContain(ports[0]?.targetPort)
  }
})
