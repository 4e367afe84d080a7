import 'reflect-metadata'
import { KeyObject } from 'node:crypto'
import * as x509 from '@peculiar/x509'
import { beforeAll, expect, test } from 'vitest'
import type { Cluster, Found } from './cluster.ts'
import { runChecks } from './run.ts'

const COMPONENTS = ['destination', 'identity', 'proxy-injector']
const WEBHOOKS = ['proxy-injector', 'sp-validator', 'policy-validator']
const base64 = (text: string) => Buffer.from(text).toString('base64')
const of = (kind: string, name: string, more: Partial<Found> = {}): Found => ({
  kind,
  metadata: { name },
  ...more,
})

const pod = (name: string, status: Found['status'] & object): Found => ({
  kind: 'Pod',
  metadata: { name, labels: { 'linkerd.io/control-plane-ns': 'linkerd' } },
  status,
})

/** The objects that hold the certificate of each webhook and its CA. */
let certificates: readonly Found[]
let stranger: string
let issuer: Pair
let otherIssuer: Pair

beforeAll(async () => {
  const made = await Promise.all(
    WEBHOOKS.map(async (webhook) => {
      const name = `linkerd-${webhook}`
      const kind = webhook === 'proxy-injector' ? 'Mutating' : 'Validating'
      const { crt: caBundle } = await selfSigned(`${name}.linkerd.svc`)
      return [
        of('Secret', `${name}-k8s-tls`, { data: { 'tls.crt': caBundle } }),
        of(`${kind}WebhookConfiguration`, `${name}-webhook-config`, {
          webhooks: [{ clientConfig: { caBundle } }],
        }),
      ]
    }),
  )
  certificates = made.flat()
  issuer = await selfSigned('identity', { days: 365 })
  otherIssuer = await selfSigned('another', { days: 365 })
  stranger = otherIssuer.crt
})

/** Base64-encoded PEM, as the API returns it. */
interface Pair {
  readonly crt: string
  readonly key: string
}

/** The certificate ends in `days`. */
async function selfSigned(host: string, { days = 1, namedCurve = 'P-256' } = {}): Promise<Pair> {
  const algorithm = { name: 'ECDSA', namedCurve, hash: 'SHA-256' }
  const keys = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify'])
  const cert = await x509.X509CertificateGenerator.createSelfSigned({
    name: [{ CN: [host] }],
    notBefore: new Date(Date.now() - 2 * 86_400_000),
    notAfter: new Date(Date.now() + days * 86_400_000),
    signingAlgorithm: algorithm,
    keys,
    extensions: [new x509.SubjectAlternativeNameExtension([{ type: 'dns', value: host }])],
  })
  const key = KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' })
  return { crt: base64(cert.toString('pem')), key: base64(String(key)) }
}

const identity = (anchors: readonly Pair[], data: Record<string, string>): Found[] => [
  of('ConfigMap', 'linkerd-identity-trust-roots', {
    data: { 'ca-bundle.crt': anchors.map(({ crt }) => atob(crt)).join('\n') },
  }),
  of('Secret', 'linkerd-identity-issuer', { data }),
]
const files = ({ crt, key }: Pair) => ({ 'crt.pem': crt, 'key.pem': key })
const DEFINITIONS = [
  ...'authorizationpolicies egressnetworks httplocalratelimitpolicies httproutes meshtlsauthentications networkauthentications serverauthorizations servers'
    .split(' ')
    .map((name) => `${name}.policy`),
  'serviceprofiles',
  'externalworkloads.workload',
].map((name) => of('CustomResourceDefinition', `${name}.linkerd.io`))

interface Options {
  readonly ha?: boolean
  readonly available?: number
  /** These take precedence over objects of the same name. */
  readonly more?: readonly Found[]
}
function cluster({ ha = true, available = 3, more = [] }: Options = {}): Cluster {
  const objects = [
    ...more,
    of('Namespace', 'linkerd'),
    of('ConfigMap', 'linkerd-config', { data: { values: `{\n  "highAvailability": ${ha}\n}\n` } }),
    ...[...COMPONENTS, 'heartbeat'].map((name) => of('ServiceAccount', `linkerd-${name}`)),
    ...COMPONENTS.flatMap((name) => [
      of('ClusterRole', `linkerd-linkerd-${name}`),
      of('ClusterRoleBinding', `linkerd-linkerd-${name}`),
      of('Deployment', `linkerd-${name}`, { status: { availableReplicas: available } }),
      pod(`linkerd-${name}-abc-1`, {
        phase: 'Running',
        containerStatuses: [{ name, ready: true }],
        initContainerStatuses: [{ name: 'linkerd-proxy', ready: true }],
      }),
    ]),
    ...DEFINITIONS,
    ...certificates,
    ...identity([issuer], files(issuer)),
  ]
  return { version: [1, 35], objects, reason: '' }
}
const answers = (asked: Cluster) =>
  new Map(
    runChecks(asked).categories.flatMap(({ checks }) =>
      checks.map(({ description, result, error }) => [description, { result, error }]),
    ),
  )
const REPLICAS = 'multiple replicas of control plane pods'

test('a sound installation passes, with a warning that its certificates expire soon', () => {
  const { success, categories } = runChecks(cluster())
  expect(success).toBe(true)
  const worse = categories.flatMap(({ checks }) =>
    checks.filter(({ result }) => result !== 'success'),
  )
  expect(worse.map(({ description }) => description)).toEqual(
    WEBHOOKS.map((webhook) => `${webhook} cert is valid for at least 60 days`),
  )
})

test.each([
  [1, 'warning'],
  [2, 'success'],
  [3, 'success'],
])('the check with %i available replicas returns %s', (available, result) => {
  const asked = cluster({ available })
  expect(answers(asked).get(REPLICAS)?.result).toBe(result)
  expect(runChecks(asked).success).toBe(true)
})

test('replicas are not checked without HA', () => {
  expect(answers(cluster({ ha: false, available: 1 })).has(REPLICAS)).toBe(false)
})

test('a Pod without a node causes a warning, then an error before replicas are checked', () => {
  const message = '0/3 nodes are available'
  const condition = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }
  const name = 'linkerd-identity-abc-2'
  const told = answers(
    cluster({ more: [pod(name, { phase: 'Pending', conditions: [condition] })] }),
  )
  expect(told.get('no unschedulable pods')).toEqual({
    result: 'warning',
    error: `${name}: ${message}`,
  })
  expect(told.get('control plane proxies are healthy')).toEqual({
    result: 'error',
    error: `pod "${name}" status is Pending`,
  })
  expect(told.has(REPLICAS)).toBe(false)
})

test('a component without a ready Pod is a fatal error, and later checks are skipped', () => {
  const sound = cluster()
  const objects = sound.objects.filter(
    ({ metadata }) => !/^linkerd-identity-abc/.test(metadata.name),
  )
  const found = runChecks({ ...sound, objects })
  expect(found.success).toBe(false)
  expect(found.categories.at(-1)?.checks.at(-1)).toMatchObject({
    description: 'control plane pods are ready',
    result: 'error',
    error: 'No running pods for "linkerd-identity"',
  })
})

test('a caBundle of another authority is an error, unless it also contains the right one', () => {
  const sound = cluster()
  const isIt = ({ metadata }: Found) => metadata.name === 'linkerd-proxy-injector-webhook-config'
  const right = sound.objects.find(isIt)?.webhooks?.[0]?.clientConfig.caBundle ?? ''
  const says = (caBundle: string) => {
    const objects = sound.objects.map((each) =>
      isIt(each) ? { ...each, webhooks: [{ clientConfig: { caBundle } }] } : each,
    )
    return answers({ ...sound, objects }).get('proxy-injector webhook has valid cert')
  }
  expect(says(stranger)?.error).toContain('unknown authority')
  const both = [stranger, right].map((each) => Buffer.from(each, 'base64').toString()).join('\n')
  expect(says(base64(both))?.result).toBe('success')
  expect(says(base64(right))?.error).toContain('no CA for it')
})

test('a missing resource type is a fatal error', () => {
  const sound = cluster()
  const objects = sound.objects.filter(({ metadata }) => !metadata.name.startsWith('servers.'))
  expect(
    runChecks({ ...sound, objects })
      .categories.at(-1)
      ?.checks.at(-1),
  ).toMatchObject({
    result: 'error',
    error: 'missing CustomResourceDefinitions: servers.policy.linkerd.io',
  })
})

test('each fault of the trust anchors or of the issuer is reported by its own check', async () => {
  const reported = (anchors: readonly Pair[], data: Record<string, string>) =>
    runChecks(cluster({ more: identity(anchors, data) }))
      .categories.find(({ categoryName }) => categoryName === 'linkerd-identity')
      ?.checks.filter(({ result }) => result !== 'success')
      .map(({ result, description }) => `${result}: ${description}`)
  const ending = await selfSigned('ending')
  const expired = await selfSigned('expired', { days: -1 })
  const larger = await selfSigned('larger', { days: 365, namedCurve: 'P-384' })
  const invalid = ['error: certificate config is valid']
  const foreign = 'error: issuer cert is issued by the trust anchor'

  expect(reported([otherIssuer, issuer], { 'tls.crt': issuer.crt, 'tls.key': issuer.key })).toEqual(
    [],
  )
  expect(reported([], files(issuer))).toEqual(invalid)
  expect(reported([issuer], {})).toEqual(invalid)
  expect(reported([issuer], files({ ...issuer, key: base64('text') }))).toEqual(invalid)
  expect(reported([issuer], files({ ...issuer, key: otherIssuer.key }))).toEqual(invalid)
  expect(reported([issuer], files(otherIssuer))).toEqual([foreign])
  expect(reported([issuer], files(ending))).toEqual([
    'warning: issuer cert is valid for at least 60 days',
    foreign,
  ])
  expect(reported([issuer], files(expired))).toEqual([
    'error: issuer cert is within its validity period',
  ])
  expect(reported([issuer], files(larger))).toEqual([
    'error: issuer cert is using supported crypto algorithm',
  ])
  expect(reported([issuer, ending], files(issuer))).toEqual([
    'warning: trust anchors are valid for at least 60 days',
  ])
  expect(reported([issuer, expired], files(issuer))).toEqual([
    'error: trust anchors are within their validity period',
  ])
  expect(reported([issuer, larger], files(issuer))).toEqual([
    'error: trust anchors are using supported crypto algorithm',
  ])
})

test('if the API does not answer, the check reports the reason', () => {
  const { success, categories } = runChecks({ version: null, objects: [], reason: 'refused' })
  expect(success).toBe(false)
  expect(categories).toHaveLength(1)
  expect(categories[0]?.checks[0]?.error).toBe('refused')
})
