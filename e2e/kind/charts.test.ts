/** Checks the objects that Linkerd's own charts render. It needs no cluster, but downloads the charts. */
import { createHash, createPrivateKey, X509Certificate } from 'node:crypto'
import type {
  V1Container,
  V1CustomResourceDefinitionSpec,
  V1DeploymentSpec,
  V1MutatingWebhook,
} from '@kubernetes/client-node'
import { describe, expect, test } from 'vitest'
import { CHECKS } from '../../src/cli/commands/lab/linkerd-check/checks.ts'
import {
  linkerdCertificates,
  linkerdObjects,
  linkerdValues,
  releasedObjects,
} from '../../src/lab/blueprint/linkerd/index.ts'
import { decide } from '../../src/lab/blueprint/linkerd/injection.ts'
import type { Manifest } from '../../src/lab/blueprint/linkerd/objects.ts'
import { linkerdCharts } from '../../src/lab/engines/kind/linkerd-charts.ts'

const certificates = await linkerdCertificates()
const render = await linkerdCharts(new AbortController().signal)
const released = {
  plain: await releasedObjects({ ha: false, certificates }, render),
  ha: await releasedObjects({ ha: true, certificates }, render),
}

const nameOf = ({ kind, metadata }: Manifest) => `${kind}/${metadata.name}`
const find = (name: string, objects: readonly Manifest[] = released.ha) =>
  objects.find((object) => nameOf(object) === name) ?? expect.fail(`there is no ${name}`)
const dataOf = (name: string, key: string) =>
  (find(name)['data'] as Record<string, string>)[key] ?? ''
const secret = (name: string, key: string) =>
  Buffer.from(dataOf(`Secret/${name}`, key), 'base64').toString()
const specOf = (deployment: Manifest) => deployment['spec'] as V1DeploymentSpec
const webhookOf = (configuration: Manifest) => (configuration['webhooks'] as V1MutatingWebhook[])[0]

/** Only `linkerd install` creates this object. */
const OF_THE_CLI = 'Secret/linkerd-config-overrides'
/** Fields whose values depend on the tool or the time, or are compared by a test of their own. */
const ANY_VALUE = ['linkerd.io/created-by', 'checksum/config', 'schedule']
/** Fields that only the release has: Helm's label, what the API server fills in, and the suspension of the heartbeat. */
const LEFT_OUT = ['helm.sh/chart', 'listKind', 'suspend']

/** Returns an object without what the API server treats as absent, and with the lists of its rules in order. */
function comparable(object: unknown): unknown {
  return JSON.parse(JSON.stringify(object), (key, value: unknown) => {
    if (value === null || value === '' || LEFT_OUT.includes(key)) return undefined
    if (key === 'initialDelaySeconds' && value === 0) return undefined
    if (ANY_VALUE.includes(key)) return 'any'
    if (Array.isArray(value))
      return ['verbs', 'resources'].includes(key)
        ? (value as string[]).toSorted()
        : (value as unknown[])
    // The variable counts by being set. Its value is a comment.
    return (value as { name?: string }).name === 'LINKERD_DISABLED' ? 'LINKERD_DISABLED' : value
  })
}

/** Returns all of an object, but of the settings only the keys, and of a resource type not its schemas. */
function factsOf(object: Manifest): unknown {
  if (nameOf(object) === 'ConfigMap/linkerd-config')
    return comparable({ ...object, data: { ...(object['data'] as object), values: 'any' } })
  if (object.kind !== 'CustomResourceDefinition') return comparable(object)
  const spec = object['spec'] as Pick<V1CustomResourceDefinitionSpec, 'versions'>
  const versions = spec.versions.map(({ name, served, storage, deprecated, ...more }) => [
    { name, served, storage, deprecated },
    storage && {
      subresources: more.subresources,
      columns: (more.additionalPrinterColumns ?? []).map((each) => [
        each.name,
        each.type,
        each.jsonPath,
      ]),
    },
  ])
  return comparable([object.metadata, { ...spec, versions }])
}

const settingsOf = (objects: readonly Manifest[]) =>
  JSON.parse(
    (find('ConfigMap/linkerd-config', objects)['data'] as { values: string }).values,
  ) as object

describe.for([
  { ha: false, objects: released.plain },
  { ha: true, objects: released.ha },
])('with ha: $ha', ({ ha, objects }) => {
  const own = linkerdObjects({ ha, certificates }).filter((each) => nameOf(each) !== OF_THE_CLI)

  test("the course's own objects are those of the release", () => {
    expect(own.map(nameOf).sort()).toEqual(objects.map(nameOf).sort())
  })

  test.for(own.map(nameOf))('%s has the fields of the release', (name) => {
    expect(factsOf(find(name, own))).toEqual(factsOf(find(name, objects)))
  })

  test("each of the course's settings has the value of the release", () => {
    const settings = comparable(settingsOf(own)) as Record<string, unknown>
    // Without HA, the chart has no resources where the course has empty ones.
    const isSet = ([key]: [string, unknown]) => ha || !key.endsWith('Resources')
    expect(comparable(settingsOf(objects))).toMatchObject(
      Object.fromEntries(Object.entries(settings).filter(isSet)),
    )
  })

  test("an injected proxy is the one in the release's own Pods, with an application's settings", () => {
    const { containers, initContainers } = specOf(
      find('Deployment/linkerd-proxy-injector', objects),
    ).template.spec!
    const [init, proxy] = structuredClone(initContainers) as [V1Container, V1Container]
    const { proxyInit } = settingsOf(objects) as { proxyInit: { ignoreOutboundPorts: string } }
    init.args = init.args!.with(-1, proxyInit.ignoreOutboundPorts)
    delete proxy.securityContext?.capabilities
    const trustAnchors = certificates.trustAnchor
    for (const each of proxy.env!.filter(({ name }) => name.endsWith('TRUST_ANCHORS'))) {
      delete each.valueFrom
      each.value = `${trustAnchors.trim()}\n`
    }
    const object = { spec: { containers: [{ name: 'web', ports: containers[0]?.ports ?? [] }] } }
    const around = { 'linkerd.io/inject': 'enabled' }
    const question = { kind: 'Pod', namespace: 'shop', object, around, trustAnchors }
    const { patch } = decide(question, linkerdValues({ ha }))
    expect(comparable(patch.slice(-2).map(({ value }) => value))).toEqual(comparable([init, proxy]))
  })

  test('`lab linkerd-check` finds the objects and certificates of the release', () => {
    const checks = CHECKS.filter(({ category }) => /config|identity|tls/.test(category))
    const faults = checks.map(({ ask }) => ask({ version: [1, 37], objects, reason: '' }))
    expect(new Set(faults)).toEqual(new Set([null]))
  })

  test('the heartbeat is suspended', () => {
    expect(find('CronJob/linkerd-heartbeat', objects)['spec']).toMatchObject({ suspend: true })
  })
})

test('the issuer has its key, and is signed by the trust anchor that the proxies get', () => {
  const anchor = dataOf('ConfigMap/linkerd-identity-trust-roots', 'ca-bundle.crt')
  const issuer = new X509Certificate(secret('linkerd-identity-issuer', 'crt.pem'))
  expect(issuer.verify(new X509Certificate(anchor).publicKey)).toBe(true)
  const key = createPrivateKey(secret('linkerd-identity-issuer', 'key.pem'))
  expect(issuer.checkPrivateKey(key)).toBe(true)
  const { template } = specOf(find('Deployment/linkerd-identity'))
  expect(template.metadata?.annotations?.['linkerd.io/trust-root-sha256']).toBe(
    createHash('sha256').update(anchor).digest('hex'),
  )
})

test.for([
  ['Mutating', 'linkerd-proxy-injector'],
  ['Validating', 'linkerd-sp-validator'],
  ['Validating', 'linkerd-policy-validator'],
])('API servers trust the certificate of the %s webhook %s', ([type, name]) => {
  const configuration = find(`${type}WebhookConfiguration/${name}-webhook-config`)
  const webhook = webhookOf(configuration)
  expect(webhook?.clientConfig.caBundle).toBe(dataOf(`Secret/${name}-k8s-tls`, 'tls.crt'))
  const certificate = new X509Certificate(secret(`${name}-k8s-tls`, 'tls.crt'))
  expect(certificate.checkHost(`${name}.linkerd.svc`)).toBeDefined()
  const key = createPrivateKey(secret(`${name}-k8s-tls`, 'tls.key'))
  expect(certificate.checkPrivateKey(key)).toBe(true)
})

test("the settings are JSON, with the course's version and without any key", () => {
  const values = dataOf('ConfigMap/linkerd-config', 'values')
  const { linkerdVersion } = linkerdValues({ ha: true })
  expect(JSON.parse(values)).toMatchObject({ linkerdVersion, highAvailability: true })
  expect(values).not.toContain('PRIVATE KEY')
})
