import { readFile } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { EXAMPLES } from '../examples.ts'
import {
  CHOICES,
  CHOICE_IDS,
  type ChoiceId,
  type Design,
  type Draft,
  leftToProvider,
} from './choices.ts'
import { COMPANIES, type CompanyId } from './companies.ts'
import { review } from './review.ts'
import { readDraft } from './text.ts'

const IDS = ['shop', 'factory', 'payments'] as const

/** The review of a company's example after these changes. */
function changed(id: CompanyId, changes: string) {
  const { draft, mistakes } = readDraft(changes)
  expect(mistakes).toEqual([])
  const design = { ...EXAMPLES.payments, ...EXAMPLES[id], ...draft }
  const own = CHOICE_IDS.filter((each) => !leftToProvider(design).includes(each) || each in draft)
  return review(
    Object.fromEntries(own.map((each) => [each, design[each]])) as Design,
    COMPANIES[id],
  )
}

test.each<[CompanyId, string, string]>([
  ['shop', '', ''],
  ['shop', 'zones=2', ''],
  ['shop', 'zones=1', 'zone-loss'],
  ['shop', 'members=3', 'not-your-choice'],
  ['shop', 'backup=none', 'not-restorable'],
  ['shop', 'monitoring=inside', 'no-alert'],
  ['shop', 'setup=runbook', 'not-repeatable'],
  ['shop', 'control-plane=self-managed members=3', 'no-operators'],
  [
    'shop',
    'control-plane=self-managed balancer=pair',
    'no-operators balancer-unavailable too-many-machines',
  ],
  ['factory', '', ''],
  ['factory', 'control-plane=provider', 'provider-excluded'],
  ['factory', 'members=1', 'machine-loss'],
  ['factory', 'members=2', 'even-members'],
  ['factory', 'members=4', 'even-members'],
  ['factory', 'members=5', 'too-many-machines'],
  ['factory', 'members=1 topology=external', 'one-member-for-all'],
  ['factory', 'topology=external', 'too-many-machines'],
  ['factory', 'zones=2', 'two-zones'],
  ['factory', 'zones=3', 'too-many-zones'],
  ['factory', 'balancer=none', 'no-balancer'],
  ['factory', 'balancer=single', 'single-balancer'],
  ['factory', 'balancer=service', 'balancer-unavailable'],
  ['factory', 'backup=local', 'not-restorable'],
  ['factory', 'backup=untested', 'not-restorable'],
  ['factory', 'timers=short', 'timers-too-short'],
  ['factory', 'monitoring=none', 'no-alert'],
  ['factory', 'monitoring=outside', 'failure-hidden'],
  ['factory', 'setup=by-hand', 'balancers-drift'],
  ['factory', 'certificates=upgrades', 'certificates-expire'],
  ['factory', 'certificates=unplanned', 'certificates-expire'],
  ['factory', 'certificates=ten-years', 'certificates-expire'],
  ['factory', 'etcd-access=open', 'etcd-exposed'],
  ['factory', 'etcd-access=firewall', 'pods-behind-firewall'],
  ['factory', 'workloads=none', 'too-many-machines'],
  ['factory', 'workloads=unlimited', 'unlimited-workloads'],
  ['payments', '', ''],
  ['payments', 'control-plane=provider', 'provider-excluded'],
  ['payments', 'members=3', 'no-reserve'],
  ['payments', 'members=3 zones=2', 'two-zones no-reserve'],
  ['payments', 'members=4', 'even-members'],
  ['payments', 'members=7 topology=external', 'too-many-machines'],
  ['payments', 'balancer=pair', 'balancer-unavailable'],
  ['payments', 'backup=daily', 'backup-too-old'],
  ['payments', 'timers=long', 'slow-failover'],
  ['payments', 'setup=runbook', 'not-repeatable'],
  ['payments', 'etcd-access=tls', 'not-isolated'],
  ['payments', 'workloads=limited', 'not-isolated'],
])('the example for %s with "%s" has the problems "%s"', (id, changes, codes) => {
  const { findings } = changed(id, changes)
  expect(findings.map(({ code }) => code).join(' ')).toBe(codes)
})

test('reasons have the numbers of the design', () => {
  expect(changed('payments', 'members=3 zones=2').findings[0]).toEqual({
    kind: 'conflict',
    code: 'two-zones',
    reason:
      'With 3 members in two zones, one zone has 2 of them. If that zone fails, etcd is left with 1, but it needs 2 to accept writes. The cluster must survive the loss of any zone, but etcd has no majority without its largest one.',
    choices: ['members', 'zones'],
    mistake: 'zones',
    lesson: 'etcd/two-is-worse-than-one',
  })
  expect(changed('payments', 'members=7 topology=external').findings[0]?.reason).toBe(
    'The company has 20 machines, and the design needs 22: 3 for the control plane, 7 for etcd, 12 for applications only.',
  )
})

test('the reason for a missing reserve says how many members are left', () => {
  expect(changed('payments', 'members=3').findings[0]?.reason).toBe(
    'The API must survive a failure during maintenance. With two machines down, etcd is left with 1 of 3 members, but it needs 2.',
  )
})

test.each(['factory', 'payments'] as const)('one wrong choice for %s is one problem', (id) => {
  for (const choice of CHOICE_IDS)
    for (const value of Object.keys(CHOICES[choice].values)) {
      const change = `${choice}=${value}`
      expect(changed(id, change).findings.length, change).toBeLessThanOrEqual(1)
    }
})

test.each([
  ['5', 'up to 2 of the 5 members', 'left with 2, but it needs 3'],
  ['7', 'up to 3 of the 7 members', 'left with 3, but it needs 4'],
])('%s members in three zones do not survive a lost zone in maintenance', (members, zone, left) => {
  const { risks } = changed('payments', `members=${members}`)
  const risk = risks.find(({ choices }) => choices.includes('zones'))
  expect(risk?.reason).toMatch(new RegExp(`${zone}.*maintenance.*${left}`))
})

test('members in one zone have no risk about a lost zone in maintenance', () => {
  expect(changed('factory', 'backup=hourly').risks.map(({ choices }) => choices.join())).toEqual([
    'members',
    'zones',
    'workloads',
  ])
})

test.each<[CompanyId, string, ChoiceId, RegExp]>([
  ['factory', 'certificates=upgrades', 'certificates', /upgrades renew/],
  ['factory', 'certificates=unplanned', 'certificates', /fail on the same afternoon/],
  ['factory', 'certificates=ten-years', 'certificates', /cannot revoke/],
  ['payments', '', 'certificates', /^title: Renewing certificates/m],
  ['payments', 'workloads=limited', 'workloads', /cluster's keys/],
  ['factory', '', 'workloads', /cluster's keys/],
  ['factory', 'monitoring=outside', 'monitoring', /What to alert on/],
  ['factory', 'monitoring=inside', 'monitoring', /outside the cluster/],
])(
  'for %s with "%s", the link about %s leads to its subject',
  async (id, changes, choice, words) => {
    const { findings, risks } = changed(id, changes)
    const remark = [...findings, ...risks].find(({ choices }) => choices.includes(choice))
    const file = new URL(`../../../content/${remark?.lesson}.mdx`, import.meta.url)
    const text = await readFile(file, 'utf8')
    const heading = remark?.section?.replaceAll('-', ' ')
    const section = text
      .split(/^#+ /m)
      .find((each) => each.toLowerCase().startsWith(`${heading}\n`))
    expect(heading ? section : text).toMatch(words)
  },
)

test('only a design that passes is told its remaining risks', () => {
  const risks = (changes: string) => changed('shop', changes).risks.map(({ choices }) => choices)
  expect(risks('zones=2 backup=hourly')).toEqual([['control-plane'], ['control-plane', 'zones']])
  expect(risks('zones=1')).toEqual([])
})

/** Values that fail a need of all companies, as the table above shows. They are in 19 of 20 designs. */
const NEVER_RIGHT = new Set([
  ...['backup=none', 'backup=local', 'backup=untested', 'monitoring=none', 'monitoring=inside'],
  ...[
    'certificates=unplanned',
    'certificates=ten-years',
    'etcd-access=open',
    'etcd-access=firewall',
  ],
])

/** Every design that the form can make without these values. */
function* allDesigns(draft: Draft = {}, at = 0): Generator<Design> {
  const id = CHOICE_IDS[at]
  if (id === undefined) yield draft as Design
  else if (leftToProvider(draft).includes(id)) yield* allDesigns(draft, at + 1)
  else
    for (const value of Object.keys(CHOICES[id].values))
      if (!NEVER_RIGHT.has(`${id}=${value}`)) yield* allDesigns({ ...draft, [id]: value }, at + 1)
}

test('of all designs, exactly these pass, and none of them for two companies', () => {
  const passing = { shop: [] as Design[], factory: [] as Design[], payments: [] as Design[] }
  for (const design of allDesigns()) {
    const suited = IDS.filter((id) => review(design, COMPANIES[id]).findings.length === 0)
    if (suited.length > 1) expect.fail(`${JSON.stringify(design)} suits ${suited.join(' and ')}`)
    for (const id of suited) passing[id].push(design)
  }
  const valuesIn = (designs: readonly Design[]) =>
    CHOICE_IDS.map((id) => [...new Set(designs.map((design) => design[id] ?? '-'))].join('|')).join(
      ' ',
    )
  expect(IDS.map((id) => [passing[id].length, valuesIn(passing[id])])).toEqual([
    [8, 'provider - - 2|3 - daily|hourly - outside|both code - - -'],
    [
      16,
      'self-managed 3 stacked 1 pair daily|hourly default|long both runbook|code scheduled tls|both limited',
    ],
    [
      6,
      'self-managed 5|7 stacked|external 3 service hourly default both code upgrades|scheduled both none',
    ],
  ])
})
