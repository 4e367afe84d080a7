import { expect, test } from 'vitest'
import { choiceQuery, DEFAULT_CHOICE, readChoice, refusalsOf } from '../../wire/playground/index.ts'
import { pathWith, readAddress } from './address.ts'
import { drawingOf } from './drawing.ts'
import { changedChoice } from './fields.ts'
import { lessonLink } from './lesson-link.ts'
import { lossesOf } from './words.ts'

test('the address of the default choice differs from an address without a choice', () => {
  expect(readAddress('')).toEqual({})
  expect(readAddress('?renderer=dom')).toEqual({})
  const { search } = new URL(pathWith(DEFAULT_CHOICE, '') ?? '', 'http://localhost')
  expect(readAddress(search)).toEqual({ choice: DEFAULT_CHOICE })
})

test('an address keeps the renderer, and loses what is not a setting', () => {
  expect(pathWith(readChoice('workers=1'), '?run=id&renderer=dom')).toBe(
    '/playground/?workers=1&renderer=dom',
  )
})

test('a link that cannot be read has a mistake, and an impossible one has its choice', () => {
  expect(readAddress('?workers=two').mistake?.message).toContain('not a whole number')
  expect(readAddress('?workers=99').choice?.workers).toBe(99)
})

test.each([
  ['', 'controlPlanes', '5', 'control-planes=5'],
  ['control-planes=5', 'etcd', 'external', 'control-planes=5&etcd=external&members=5'],
  ['etcd=external', 'controlPlanes', '1', 'control-planes=1&etcd=external'],
  ['etcd=external&members=7', 'etcd', 'stacked', ''],
  ['addons=knative', 'addons', 'dns', 'addons=dns,knative'],
  ['', 'nodeGrace', '20', 'node-grace=20'],
])('in "%s", setting %s to %s gives "%s"', (before, name, value, after) => {
  expect(choiceQuery(changedChoice(readChoice(before), { name, value, checked: true }))).toBe(after)
})

test('an addon can be removed', () => {
  const control = { name: 'addons', value: 'dns', checked: false }
  expect(changedChoice(readChoice('addons=dns,helm'), control).addons).toEqual(['helm'])
})

test.each(['', '1.5', '-3'])(
  'a timer of "%s" is refused, and stays out of the address',
  (value) => {
    const choice = changedChoice(DEFAULT_CHOICE, { name: 'retryPeriod', value, checked: false })
    expect(refusalsOf(choice).map(({ field }) => field)).toEqual(['retryPeriod'])
    expect(pathWith(choice, '')).toBeNull()
  },
)

test('machines are listed by zone, and each kind with the losses that it survives', () => {
  const choice = readChoice('workers=0&zones=2&etcd=external&members=5')
  expect(drawingOf(choice).about).toBe(
    'Load balancers: lb-1 in zone-a. Control planes: cp-1 in zone-a, cp-2 in zone-b, cp-3 in zone-a. etcd members: etcd-1 in zone-a, etcd-2 in zone-b, etcd-3 in zone-a, etcd-4 in zone-b, etcd-5 in zone-a.',
  )
  expect(lossesOf(choice).map(({ may, of }) => `${may}/${of}`)).toEqual([
    '2/3',
    '2/5',
    '0/1',
    '0/2',
  ])
})

const LAB = {
  topology: { controlPlanes: 1, workers: 2, etcd: 'stacked', balancers: 1 },
  engines: ['namespaces'],
} as const

test.each([
  [{ timers: { etcdQuotaBytes: 1 } }, 'usual quota'],
  [{ timers: { apiServerSeats: 1 } }, 'usual limits'],
  [{ addons: ['kubernetes-previous'] }, 'already upgraded'],
  [{ engines: ['kind'] }, 'real images'],
] as const)('the link of a lab with %j says what the playground lacks', (more, words) => {
  expect(lessonLink(LAB)?.note).not.toContain(words)
  expect(lessonLink({ ...LAB, ...more })?.note).toContain(words)
})

test('a lab whose cluster the playground would refuse gets no link', () => {
  expect(lessonLink(LAB)?.path).toBe('/playground/?control-planes=1')
  expect(lessonLink({ ...LAB, timers: { nodeMonitorGraceSeconds: 1 } })).toBeUndefined()
})
