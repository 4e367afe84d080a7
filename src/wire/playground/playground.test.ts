import fc from 'fast-check'
import { expect, test } from 'vitest'
import { isHalabError } from '../../lib/errors.ts'
import {
  type Choice,
  CHOICE_ADDONS,
  CHOICE_NAMES,
  CHOICE_RANGES,
  choiceOfLab,
  choiceQuery,
  DEFAULT_CHOICE,
  memoryBytesOf,
  possibleChoice,
  readChoice,
  refusalsOf,
  survivalOf,
  zoneOf,
} from './index.ts'

const SEEDED = { seed: 49_001, numRuns: 300 }

const within = (field: keyof typeof CHOICE_RANGES) =>
  fc.integer({ min: CHOICE_RANGES[field].least, max: CHOICE_RANGES[field].most })

const choices: fc.Arbitrary<Choice> = fc.record({
  cluster: fc.constantFrom('running', 'empty'),
  controlPlanes: within('controlPlanes'),
  workers: within('workers'),
  zones: within('zones'),
  etcd: fc.constantFrom('stacked', 'external'),
  members: within('members'),
  balancers: within('balancers'),
  leaseDuration: within('leaseDuration'),
  renewDeadline: within('renewDeadline'),
  retryPeriod: within('retryPeriod'),
  nodeGrace: within('nodeGrace'),
  addons: fc.subarray([...CHOICE_ADDONS]),
})

test('a query leaves out the defaults', () => {
  expect(readChoice('')).toEqual(DEFAULT_CHOICE)
  expect(choiceQuery(readChoice('?workers=2&members=5&control-planes=5'))).toBe('control-planes=5')
  expect(choiceQuery(readChoice('addons=helm%2Cdns,helm&members=5&etcd=external'))).toBe(
    'etcd=external&members=5&addons=dns,helm',
  )
})

test('each choice is read as it was written', () => {
  fc.assert(
    fc.property(choices, (choice) => {
      expect(readChoice(choiceQuery(choice))).toEqual(choice)
    }),
    SEEDED,
  )
})

test('any text is refused, or gives only known names, numbers and words', () => {
  const value = fc.oneof(
    fc.string(),
    fc.nat(9).map(String),
    fc.constantFrom('external', 'empty', 'dns,helm', 'dns,$(id)', '3;id', '1e1', '-1', '%00'),
  )
  const name = fc.constantFrom(...Object.values(CHOICE_NAMES), '__proto__', 'run')
  const pairs = fc.array(fc.tuple(name, value), { maxLength: 3 })
  const query = pairs.map((all) => all.map((pair) => pair.join('=')).join('&'))
  const word = ['\\d+', 'empty', 'external', ...CHOICE_ADDONS].join('|')
  const written = new RegExp(`^((${Object.values(CHOICE_NAMES).join('|')})=((${word}),?)+&?)*$`)
  fc.assert(
    fc.property(fc.oneof(query, fc.string()), (text) => {
      let choice: Choice
      try {
        choice = possibleChoice(text)
      } catch (error) {
        return isHalabError(error) && error.code === 'bad-choice'
      }
      return written.test(choiceQuery(choice))
    }),
    SEEDED,
  )
})

test.each([
  ['run=id', 'a setting that the playground does not know'],
  ['workers=1&workers=2', 'sets workers twice'],
  ['workers=two', 'not a whole number'],
  ['addons=dns,istio', 'does not know this value of addons'],
  [`workers=1${'&'.repeat(400)}`, 'more than 400 characters'],
])('%s cannot be read', (query, reason) => {
  expect(() => readChoice(query)).toThrow(reason)
})

test.each([
  ['control-planes=9', 'controlPlanes', 'from 1 to 5'],
  ['etcd=external&members=0', 'members', 'from 1 to 7'],
  ['members=5', 'members', 'one member on each control plane'],
  ['control-planes=1&zones=3', 'zones', 'would have no machine'],
  ['lease-duration=10', 'leaseDuration', 'longer than the renew deadline'],
  ['retry-period=9', 'renewDeadline', '1.2 times the retry period'],
  ['addons=linkerd,linkerd-ha', 'addons', 'the same mesh'],
  ['workers=0&addons=knative', 'workers', 'run on workers'],
  ['cluster=empty&node-grace=20', 'nodeGrace', 'no effect on empty machines'],
  ['cluster=empty&zones=2', 'zones', 'no Nodes yet'],
  ['cluster=empty&addons=knative', 'addons', 'no cluster yet'],
])('%s is impossible', (query, field, reason) => {
  expect(refusalsOf(readChoice(query)).map((each) => each.field)).toEqual([field])
  expect(() => possibleChoice(query)).toThrow(reason)
})

test.each([
  ['', { controlPlanes: 1, members: 1, balancers: 0, quorum: 2 }],
  ['control-planes=4', { controlPlanes: 1, members: 1, quorum: 3 }],
  [
    'control-planes=2&etcd=external&members=5&balancers=2',
    { controlPlanes: 1, members: 2, balancers: 1 },
  ],
])('the failures that "%s" survives', (query, survival) => {
  expect(survivalOf(possibleChoice(query))).toMatchObject(survival)
})

test('a choice survives a zone exactly if each zone can go without the quorum, all servers or all balancers', () => {
  fc.assert(
    fc.property(choices, (choice) => {
      const left = (count: number, lost: string) =>
        Array.from({ length: count }, (_, i) => zoneOf(`x-${i + 1}`, choice)).filter(
          (zone) => zone !== lost,
        ).length
      const survives = ['zone-a', 'zone-b', 'zone-c'].every(
        (zone) =>
          left(choice.members, zone) > choice.members / 2 &&
          left(choice.controlPlanes, zone) > 0 &&
          left(choice.balancers, zone) > 0,
      )
      expect(survivalOf(choice).zone.survives).toBe(survives)
    }),
    SEEDED,
  )
})

test('more machines and addons cost more memory', () => {
  for (const query of ['control-planes=5', 'workers=3', 'etcd=external', 'addons=knative'])
    expect(memoryBytesOf(readChoice(query))).toBeGreaterThan(memoryBytesOf(DEFAULT_CHOICE))
})

test('the choice of a lab has its machines, timers and addons', () => {
  const topology = { controlPlanes: 1, workers: 3, etcd: 'external', balancers: 1 } as const
  const timers = { nodeMonitorGraceSeconds: 20, etcdQuotaBytes: 1 }
  expect(choiceQuery(choiceOfLab({ topology, timers, addons: ['kube-proxy', 'dns'] }))).toBe(
    'control-planes=1&workers=3&etcd=external&node-grace=20&addons=dns',
  )
})
