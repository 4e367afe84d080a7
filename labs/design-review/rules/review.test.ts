import { expect, test } from 'vitest'
import { EXAMPLES } from '../examples.ts'
import { CHOICES, CHOICE_IDS, type Design, type Draft, leftToProvider } from './choices.ts'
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
  ['factory', 'members=2', 'even-members machine-loss'],
  ['factory', 'members=4', 'even-members'],
  ['factory', 'members=5', 'too-many-machines'],
  ['factory', 'members=1 topology=external', 'one-member-for-all machine-loss'],
  ['factory', 'topology=external', 'too-many-machines'],
  ['factory', 'zones=2', 'two-zones too-many-zones'],
  ['factory', 'balancer=none', 'no-balancer machine-loss'],
  ['factory', 'balancer=single', 'single-balancer machine-loss'],
  ['factory', 'balancer=service', 'balancer-unavailable'],
  ['factory', 'backup=local', 'not-restorable'],
  ['factory', 'backup=untested', 'not-restorable'],
  ['factory', 'timers=short', 'timers-too-short'],
  ['factory', 'monitoring=none', 'no-alert'],
  ['factory', 'monitoring=outside', 'failure-hidden'],
  ['factory', 'setup=by-hand', 'balancers-drift not-repeatable'],
  ['factory', 'certificates=upgrades', 'certificates-expire'],
  ['factory', 'certificates=unplanned', 'certificates-expire'],
  ['factory', 'certificates=ten-years', 'certificates-expire'],
  ['factory', 'etcd-access=open', 'etcd-exposed'],
  ['factory', 'etcd-access=firewall', 'pods-behind-firewall etcd-exposed'],
  ['factory', 'workloads=none', 'too-many-machines'],
  ['factory', 'workloads=unlimited', 'unlimited-workloads'],
  ['payments', '', ''],
  ['payments', 'control-plane=provider', 'provider-excluded'],
  ['payments', 'members=3', 'no-reserve'],
  ['payments', 'members=3 zones=2', 'two-zones zone-loss no-reserve'],
  ['payments', 'members=4', 'even-members zone-loss no-reserve'],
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
      'With 3 members in two zones, one zone has 2 of them. If that zone fails, etcd is left with 1, but it needs 2 to accept writes.',
    choices: ['members', 'zones'],
    lesson: 'etcd/two-is-worse-than-one',
  })
  expect(changed('payments', 'members=7 topology=external').findings[0]?.reason).toBe(
    'The company has 20 machines, and the design needs 22: 3 for the control plane, 7 for etcd, 12 for applications only.',
  )
})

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
