import { readFileSync } from 'node:fs'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Observation } from '../../wire/lab/evidence.ts'
import { Timeline } from './timeline.ts'
import { following, msAt, ticks, xOf, zoomed } from './view.ts'
import { readout } from './words.ts'

const STARTED = Date.parse('2026-03-01T12:00:00.000Z')
const iso = (ms: number): string => new Date(STARTED + ms).toISOString()

/** A lab that became ready at 0, with functions that add evidence. */
function lab() {
  const timeline = new Timeline(new Map([['kill', 'Kill the leader']]))
  let n = 0
  const at = (ms: number, observation: Observation): void =>
    timeline.append({ n: (n += 1), at: iso(ms), ms, epoch: 1, ...observation })
  at(0, { kind: 'lab', state: 'ready' })
  const row = (id: string, name?: string) =>
    timeline.lanes
      .find((lane) => lane.id === id)
      ?.rows.find((each) => name === undefined || each.name === name)
      ?.spans.map(({ tone, label, from, to }) => `${label || tone} ${from}-${to}`)
  return { timeline, at, row }
}

const lease = (holder: string, acquired: number, transitions: number, seenFrom = 'cp-1') =>
  ({
    kind: 'lease',
    namespace: 'kube-system',
    name: 'kube-scheduler',
    uid: 'u',
    holder,
    acquired: iso(acquired),
    renewed: iso(acquired),
    duration: 15,
    transitions,
    seenFrom,
  }) as const
const renewal = (holder: string, ms: number, transitions: number) =>
  ({ ...lease(holder, 0, transitions), kind: 'renewal', renewed: iso(ms) }) as const
const exit = (node: string, component: string) =>
  ({ kind: 'process', node, component, pid: 7, event: 'exit', signal: 'SIGKILL' }) as const
const write = (ok: boolean, sinceMs: number, untilMs: number) =>
  ({
    kind: 'api' as const,
    target: 'lb',
    op: 'write' as const,
    ok,
    tookMs: 5,
    count: 4,
    sinceMs,
    untilMs,
    ...(!ok && { reason: 'timeout' }),
  }) as const
const etcd = (member: string, leader: string | null, term: number, sinceMs: number) =>
  ({
    kind: 'etcd' as const,
    member,
    ok: leader !== null,
    leader,
    term,
    index: 9,
    learner: false,
    dbBytes: 1,
    alarms: [],
    revision: 1,
    count: 1,
    sinceMs,
    untilMs: sinceMs + 5,
  }) as const

const SCHEDULER = 'lease/kube-system/kube-scheduler'
const SECOND = `${SCHEDULER}/second`

describe('an object', () => {
  it('is shown by its availability, or by the evictions that it allows', () => {
    const { at, row } = lab()
    const object = { namespace: 'default', name: 'web', uid: 'u', resourceVersion: '1' }
    const web = (available: number, deleted = false) => ({
      kind: 'workload' as const,
      type: 'Deployment' as const,
      ...object,
      generation: 1,
      observed: 1,
      replicas: 3,
      updated: 3,
      ready: available,
      available,
      pods: 3,
      ...(deleted && { deleted: true as const }),
    })
    const budget = (disruptionsAllowed: number) => ({
      kind: 'pdb' as const,
      ...object,
      generation: 1,
      observed: 1,
      disruptionsAllowed,
      currentHealthy: 3,
      desiredHealthy: 2,
      expectedPods: 3,
    })
    at(1000, web(3))
    at(1000, budget(1))
    at(4000, web(2))
    at(4000, budget(0))
    at(6000, web(3))
    at(9000, web(3, true))
    expect(row('workloads/default')).toEqual([
      'ok 1000-4000',
      '2 of 3 4000-6000',
      'ok 6000-9000',
      'deleted 9000-9000',
    ])
    expect(row('pdbs')).toEqual(['ok 1000-4000', 'none 4000-9000'])
  })
})

describe('a lease', () => {
  it('has no holder from the end of its holder’s process until the next process acquires it', () => {
    const { at, row } = lab()
    at(1000, lease('cp-1_a', 900, 0))
    at(20_000, exit('cp-1', 'kube-scheduler'))
    at(36_500, lease('cp-3_b', 36_400, 1))
    at(40_000, renewal('cp-3_b', 39_900, 1))
    expect(row(SCHEDULER)).toEqual([
      'cp-1 900-20000',
      'no holder 20000-36400',
      expect.stringMatching(/^cp-3 36400-/),
    ])
  })

  it('has no holder after it expires if its holder is frozen', () => {
    const { at, row } = lab()
    at(1000, lease('cp-1_a', 900, 0))
    at(10_000, renewal('cp-1_a', 10_000, 0))
    at(27_000, lease('cp-2_b', 26_800, 1))
    expect(row(SCHEDULER)?.slice(0, 2)).toEqual(['cp-1 900-25000', 'no holder 25000-26800'])
  })

  it('of an operator outside the lab expires, and tells two replicas on one host apart', () => {
    const { at, row } = lab()
    const own = { namespace: 'shop', name: 'operator' }
    at(1000, { ...lease('laptop_a', 900, 0), ...own })
    at(10_000, { ...renewal('laptop_a', 10_000, 0), ...own })
    at(26_000, write(false, 12_000, 26_000))
    expect(row('lease/shop/operator')).toEqual(['laptop 900-26000'])
    at(30_000, write(false, 26_000, 30_000))
    expect(row('lease/shop/operator')).toEqual(['laptop 900-25000', 'no holder 25000-30000'])
    at(40_000, { ...lease('laptop_b', 39_000, 1), ...own })
    expect(row('lease/shop/operator')?.at(-1)).toBe('laptop #2 39000-40000')
  })

  it('of an operator does not expire because the lab was paused', () => {
    const { at, row } = lab()
    at(1000, { ...lease('laptop_a', 900, 0), namespace: 'shop', name: 'operator' })
    at(2000, { kind: 'lab', state: 'paused' })
    at(90_000, { kind: 'lab', state: 'ready' })
    at(91_000, write(true, 90_000, 91_000))
    expect(row('lease/shop/operator')).toEqual(['laptop 900-91000'])
  })

  it('has no holder after its release', () => {
    const { at, row } = lab()
    at(1000, lease('cp-1_a', 900, 0))
    at(5000, lease('', 4900, 0))
    at(6000, lease('cp-2_b', 5900, 1))
    expect(row(SCHEDULER)?.slice(0, 2)).toEqual(['cp-1 900-4900', 'no holder 4900-5900'])
  })

  it('has a second leader from the thaw of the old leader until that one stops leading', () => {
    const { at, row, timeline } = lab()
    const frozen = { kind: 'fault', fault: 'freeze', target: 'cp-1', by: 'learner' } as const
    at(1000, lease('cp-1_a', 0, 1))
    at(5000, { ...frozen, phase: 'begin' })
    at(22_000, lease('cp-2_b', 21_000, 2))
    expect(row(SECOND)).toBeUndefined()
    at(30_000, { ...frozen, phase: 'end' })
    timeline.reach(35_000)
    expect(row(SECOND)).toEqual(['cp-1 leads, too 30000-35000'])
    at(39_000, exit('cp-1', 'kube-scheduler'))
    at(45_000, renewal('cp-2_b', 45_000, 2))
    expect(row(SECOND)).toEqual(['cp-1 leads, too 30000-39000'])
    expect(row(SCHEDULER)?.at(-1)).toBe('cp-2 21000-45000')
    expect(readout(timeline, 44_000)).toContain('scheduler: cp-2 · second leader: none')
  })

  it('has a second leader at once if it was deleted while its holder was running', () => {
    const { at, row } = lab()
    at(1000, lease('cp-1_a', 0, 1))
    at(9000, lease('cp-2_b', 8000, 0))
    at(17_000, exit('cp-1', 'kube-scheduler'))
    expect(row(SECOND)).toEqual(['cp-1 leads, too 8000-17000'])
    expect(row(SCHEDULER)?.at(-1)).toBe('cp-2 8000-17000')
  })

  it('has no second leader once that one is frozen again or its machine loses power', () => {
    const { at, row, timeline } = lab()
    const frozen = { kind: 'fault', fault: 'freeze', target: 'cp-1', by: 'learner' } as const
    at(1000, lease('cp-1_a', 0, 1))
    at(9000, lease('cp-2_b', 8000, 2))
    at(12_000, { ...frozen, phase: 'begin' })
    timeline.reach(20_000)
    expect(row(SECOND)).toEqual(['cp-1 leads, too 8000-12000'])
    at(21_000, { ...frozen, fault: 'power-off', phase: 'begin' })
    at(21_000, exit('cp-1', 'kube-scheduler'))
    // The node is switched on again and takes part as if it had never been frozen.
    at(30_000, lease('cp-1_c', 29_000, 3))
    at(40_000, lease('cp-3_d', 39_000, 0))
    timeline.reach(45_000)
    expect(row(SECOND)?.at(-1)).toBe('cp-1 leads, too 39000-45000')
  })

  it('has no second leader after that process has ended, even if this is reported late', () => {
    const { at, row, timeline } = lab()
    at(1000, lease('cp-1_a', 0, 1))
    at(9000, lease('cp-2_b', 8000, 2))
    timeline.reach(90_000)
    at(17_000, exit('cp-1', 'kube-scheduler'))
    expect(row(SECOND)).toEqual(['cp-1 leads, too 8000-17000'])
  })

  it('has a holder again when a restarted process renews it under the same name', () => {
    const { at, row } = lab()
    const name = 'autoscaler-bucket-00-of-01'
    const of = { namespace: 'knative-serving', name }
    const pod = 'autoscaler-7d9c5b6f4c-aaaaa'
    at(1000, { ...lease(`${pod}_10.0.0.1`, 900, 0), ...of })
    at(9000, exit('w-1', `pod/knative-serving/${pod}/autoscaler`))
    at(9100, { ...renewal(`${pod}_10.0.0.1`, 8900, 0), ...of })
    at(12_000, { ...renewal(`${pod}_10.0.0.1`, 11_900, 0), ...of })
    at(15_000, { ...renewal(`${pod}_10.0.0.1`, 14_900, 0), ...of })
    expect(row('lease/knative-serving/autoscaler')).toEqual([
      'autoscaler-…aaaaa 900-9000',
      'no holder 9000-11900',
      'autoscaler-…aaaaa 11900-15000',
    ])
  })

  it('has no second leader on a frozen machine where another process was killed', () => {
    const { at, row, timeline } = lab()
    const frozen = { kind: 'fault', fault: 'freeze', target: 'cp-1', by: 'learner' } as const
    at(1000, lease('cp-1_a', 0, 1))
    at(5000, { ...frozen, phase: 'begin' })
    at(6000, exit('cp-1', 'kube-controller-manager'))
    at(22_000, lease('cp-2_b', 21_000, 2))
    timeline.reach(30_000)
    expect(row(SECOND)).toBeUndefined()
  })

  it('has no second leader if that process ended while the lab was paused', () => {
    const { at, row, timeline } = lab()
    at(1000, lease('cp-1_a', 0, 1))
    at(9000, lease('cp-2_b', 8000, 2))
    at(12_000, { kind: 'lab', state: 'paused' })
    at(13_000, exit('cp-1', 'kube-scheduler'))
    at(14_000, { kind: 'lab', state: 'ready' })
    timeline.reach(20_000)
    expect(row(SECOND)).toEqual(['cp-1 leads, too 8000-12000'])
  })

  it('keeps its holder when a server in a minority still reports the old one', () => {
    const { at, row } = lab()
    at(1000, lease('cp-2_b', 900, 1))
    at(2000, lease('cp-1_a', 100, 0, 'cp-1'))
    expect(row(SCHEDULER)).toHaveLength(1)
  })

  it('of a reconciler is a row in its program’s lane, in its Pod’s colour until the process ends', () => {
    const { timeline, at, row } = lab()
    const [first, second] = ['controller-7d9c5b6f4c-aaaaa', 'controller-7d9c5b6f4c-bbbbb']
    const of = (what: string, holder: string, acquired: number, transitions = 0) => ({
      ...lease(`${holder}_${what}`, acquired, transitions),
      namespace: 'knative-serving',
      name: `controller.x.${what}.reconciler.00-of-01`,
    })
    at(1000, of('route', first, 900))
    at(1000, of('revision', first, 900))
    at(9000, exit('w-1', `pod/knative-serving/${first}/controller`))
    at(9500, exit('w-2', `pod/default/${first}/controller`))
    at(24_000, of('route', second, 23_900, 1))
    const LANE = 'lease/knative-serving/controller'
    expect(timeline.lanes.map(({ id, title }) => [id, title])).toEqual([
      [LANE, 'controller leases'],
    ])
    expect(row(LANE, 'controller.x.route.reconciler.00-of-01')).toEqual([
      'controller-…aaaaa 900-9000',
      'no holder 9000-23900',
      expect.stringMatching(/^controller-…bbbbb 23900-/),
    ])
    expect(row(LANE, 'controller.x.revision.reconciler.00-of-01')?.at(-1)).toMatch(
      /^no holder 9000-/,
    )
    const colours = timeline.lanes[0]?.rows.flatMap(({ spans }) => spans.map((each) => each.colour))
    expect(new Set(colours)).toEqual(new Set([1, 2, undefined]))
  })

  it('of a node’s heartbeat has no lane', () => {
    const { timeline, at } = lab()
    at(1000, { ...lease('w-1', 900, 0), namespace: 'kube-node-lease', name: 'w-1' })
    expect(timeline.lanes).toEqual([])
  })
})

describe('probes', () => {
  it('with equal results form one span, with a gap where nothing was probed', () => {
    const { at, row } = lab()
    at(5000, write(true, 0, 5000))
    at(10_000, write(true, 5250, 10_000))
    at(10_300, write(false, 10_250, 10_300))
    at(30_000, write(true, 29_000, 30_000))
    expect(row('writes')).toEqual(['ok 0-10250', 'timeout 10250-10300', 'ok 29000-30000'])
  })

  it('say that the connection was reset, not the lab', () => {
    const { at, row } = lab()
    at(1000, { ...write(false, 0, 1000), reason: 'reset' })
    expect(row('writes')).toEqual(['connection reset 0-1000'])
  })

  it('extend to the present only while the next result may still arrive', () => {
    const { timeline, at, row } = lab()
    at(5000, write(true, 0, 5000))
    timeline.reach(9000)
    expect(row('writes')).toEqual(['ok 0-9000'])
    timeline.reach(60_000)
    expect(row('writes')).toEqual(['ok 0-9000'])
  })
})

describe('etcd', () => {
  it('has no leader from the end of the leader’s process until a new leader is reported', () => {
    const { at, row } = lab()
    for (const member of ['cp-1', 'cp-2', 'cp-3']) at(1000, etcd(member, 'cp-2', 2, 900))
    at(5000, exit('cp-2', 'etcd'))
    at(5200, etcd('cp-1', 'cp-2', 2, 5100))
    at(6500, etcd('cp-1', 'cp-1', 3, 6400))
    expect(row('etcd')?.map((each) => each.replace(/-\d+$/, ''))).toEqual([
      'cp-2 · term 2 900',
      'no leader 5000',
      'cp-1 · term 3 6400',
    ])
  })

  it('shows “no answer” instead of “no leader” if its members do not answer', () => {
    const { at, row } = lab()
    at(1000, etcd('cp-1', 'cp-1', 2, 900))
    at(5000, { ...etcd('cp-1', null, 0, 4000), reason: 'timeout' })
    at(7000, { ...etcd('cp-1', null, 0, 6000), reason: 'no-leader' })
    expect(row('etcd')?.map((each) => each.replace(/ \d+-\d+$/, ''))).toEqual([
      'cp-1 · term 2',
      'no answer',
      'no leader',
    ])
  })

  it('does not show a leader whose name is not known', () => {
    const { at, row } = lab()
    at(1000, etcd('cp-1', '8e9e05c52164694d', 2, 900))
    at(1500, etcd('cp-1', 'cp-2', 2, 1400))
    expect(row('etcd')).toEqual([expect.stringMatching(/^cp-2 · term 2 1400-/)])
  })

  it('keeps its leader when another member ends', () => {
    const { at, row } = lab()
    for (const member of ['cp-1', 'cp-2', 'cp-3']) at(1000, etcd(member, 'cp-2', 2, 900))
    at(5000, exit('cp-1', 'etcd'))
    expect(row('etcd')).toHaveLength(1)
  })
})

it('the timeline starts again after a reset, and a task can pass again', () => {
  const { timeline, at, row } = lab()
  const passed = { kind: 'verdict', task: 'kill', status: 'pass', code: 'ok', message: '' } as const
  at(1000, lease('cp-1_a', 900, 0))
  at(2000, passed)
  at(3000, passed)
  at(5000, etcd('cp-1', 'cp-1', 2, 5000))
  at(10_000, { kind: 'lab', state: 'resetting' })
  at(10_001, exit('cp-1', 'kube-scheduler'))
  // This report arrives after the reset, because equal answers are collected and reported together.
  at(10_002, etcd('cp-1', 'cp-1', 2, 9900))
  at(10_003, exit('cp-1', 'etcd'))
  at(15_000, { kind: 'lab', state: 'booting' })
  at(20_000, lease('cp-1_c', 19_900, 0))
  at(30_000, passed)
  expect(row(SCHEDULER)).toEqual(['cp-1 900-10000', expect.stringMatching(/^cp-1 19900-/)])
  expect(row('etcd')?.join()).not.toContain('no leader')
  expect(timeline.marks.map(({ words }) => words)).toEqual([
    'ready',
    'passed: Kill the leader',
    'reset',
    'passed: Kill the leader',
  ])
})

it('the timeline shows what the recorder could not observe, in the affected lanes', () => {
  const { timeline, at } = lab()
  at(1000, lease('cp-1_a', 900, 0))
  at(5000, write(true, 0, 5000))
  at(9000, { kind: 'gap', source: 'leases', from: 6000, to: null })
  at(12_000, { kind: 'gap', source: 'leases', from: 6000, to: 11_000 })
  const gaps = Object.fromEntries(timeline.lanes.map((lane) => [lane.id, timeline.gaps(lane)]))
  expect(gaps[SCHEDULER]).toMatchObject([{ from: 6000, to: 11_000 }])
  expect(gaps['writes']).toEqual([])
  expect(readout(timeline, 7000)).toContain('scheduler: not observed')
})

it('spans stay in order and do not overlap, whatever is reported', () => {
  const nodes = ['cp-1', 'cp-2', 'cp-3']
  const ms = fc.integer({ min: 0, max: 100_000 })
  const node = fc.constantFrom(...nodes)
  const observation: fc.Arbitrary<Observation> = fc.oneof(
    fc.tuple(fc.boolean(), ms, ms).map(([ok, a, b]) => write(ok, Math.min(a, b), Math.max(a, b))),
    fc.tuple(node, ms, fc.nat(5)).map(([n, t, k]) => lease(`${n}_${k}`, t, k)),
    fc.tuple(node, fc.option(node), fc.nat(9), ms).map(([m, l, t, s]) => etcd(m, l, t, s)),
    fc.tuple(node, fc.constantFrom('etcd', 'kube-scheduler')).map(([n, c]) => exit(n, c)),
    fc.constantFrom<Observation>(
      { kind: 'lab', state: 'resetting' },
      { kind: 'lab', state: 'ready' },
      { kind: 'lab', state: 'paused' },
    ),
  )
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(3000), observation)), (told) => {
      const { timeline, at } = lab()
      let now = 0
      for (const [pause, each] of told) at((now += pause), each)
      for (const { rows } of timeline.lanes)
        for (const { spans } of rows)
          spans.forEach((span, i) => {
            expect(span.from).toBeLessThanOrEqual(span.to)
            expect(span.from).toBeGreaterThanOrEqual(spans[i - 1]?.to ?? -Infinity)
          })
    }),
  )
})

describe('the window', () => {
  const place = { left: 136, width: 800 }

  it('keeps the time under the pointer in place when it is zoomed', () => {
    fc.assert(
      fc.property(fc.nat(100_000), fc.integer({ min: 5000, max: 600_000 }), (from, span) => {
        const view = { from, to: from + span }
        const at = from + span / 3
        const next = zoomed(view, 0.7, at, 1e9)
        expect(xOf(at, next, place)).toBeCloseTo(xOf(at, view, place), 3)
        expect(msAt(xOf(at, view, place), view, place)).toBeCloseTo(at, 3)
      }),
    )
  })

  it('has round time labels that do not overlap', () => {
    fc.assert(
      fc.property(fc.nat(100_000), fc.integer({ min: 2000, max: 7_200_000 }), (from, span) => {
        const view = { from, to: from + span }
        const found = ticks(view, place, STARTED, 110)
        for (const [i, ms] of found.entries()) {
          expect((STARTED + ms) % 100).toBe(0)
          if (i > 0) {
            const gap = xOf(ms, view, place) - xOf(found[i - 1] ?? 0, view, place)
            expect(gap).toBeGreaterThan(109)
          }
        }
      }),
    )
  })

  it('follows the present without changing its length', () => {
    const { from, to } = following({ from: 0, to: 60_000 }, 200_000)
    expect(to - from).toBe(60_000)
    expect(to).toBeGreaterThan(200_000)
  })
})

it('the timeline uses only colour tokens that exist', () => {
  const tokens = readFileSync(new URL('../styles/tokens.css', import.meta.url), 'utf8')
  const drawing = readFileSync(new URL('draw.ts', import.meta.url), 'utf8')
  const used = [...drawing.matchAll(/theme\('([a-z0-9]+)'\)/g)].map(([, name]) => name)
  for (const name of used) expect(tokens, name).toContain(`--${name}:`)
})

it('the timeline of a prepared lab begins when the learner gets it', () => {
  const { timeline, at } = lab()
  at(1_000, { kind: 'lab', state: 'paused', by: 'pool' })
  at(60_000, { kind: 'lab', state: 'ready' })
  expect(timeline.begins).toBe(60_000)
  expect(timeline.marks.map(({ ms, words }) => [ms, words])).toEqual([[60_000, 'ready']])
  at(70_000, { kind: 'lab', state: 'paused', by: 'idle' })
  at(90_000, { kind: 'lab', state: 'ready' })
  expect(timeline.begins).toBe(60_000)
})

describe('slow answers', () => {
  it('are apart from failures, in the lanes and in words', () => {
    const { timeline, at, row } = lab()
    at(1000, write(true, 0, 1000))
    at(1400, { ...write(true, 1000, 1400), late: true, tookMs: 400 })
    at(3000, { ...write(true, 1500, 3000), late: true, tookMs: 900 })
    at(4000, write(false, 3000, 4000))
    at(9000, { ...write(true, 1000, 9000), op: 'user-write', late: true, tookMs: 8000 })
    expect(row('writes')).toEqual(['ok 0-1000', 'slow 1000-3000', 'timeout 3000-4000'])
    expect(readout(timeline, 2000)).toContain('writes via lb: slow, up to 0.9 s')
    expect(readout(timeline, 3500)).toContain(
      'writes via lb: timeout · user’s writes: slow, up to 8.0 s',
    )
  })
})

it('shows the new holder of the address, even if the former one releases it later', () => {
  const { at, row } = lab()
  const claim = (ms: number, node: string, held: boolean) =>
    at(ms, { kind: 'address', address: '172.30.0.10', node, held })
  claim(1000, 'lb-2', true)
  claim(2000, 'lb-1', true)
  claim(2030, 'lb-2', false)
  claim(3000, 'lb-1', false)
  expect(row('address')).toEqual(['lb-2 1000-2000', 'lb-1 2000-3000', 'no holder 3000-3000'])
})

it('the marks of a team’s lab name the member, or else the team', () => {
  const timeline = new Timeline(new Map(), [{ seat: 1, name: 'Ann' }])
  const kill = { kind: 'fault', fault: 'kill', target: 'cp-1/etcd', phase: 'begin' } as const
  const observations: readonly Observation[] = [
    { ...kill, by: 'learner', seat: 1 },
    { ...kill, by: 'learner', seat: 2 },
    { ...kill, by: 'learner' },
    { ...kill, by: 'schedule' },
    { kind: 'answer', task: 'leader', value: 'cp-2', seat: 1 },
    { kind: 'director', event: 'start', seat: 1 },
    { kind: 'director', event: 'cover' },
    { kind: 'lab', state: 'resetting', seat: 1 },
  ]
  for (const [n, each] of observations.entries())
    timeline.append({ n, at: iso(n), ms: n, epoch: 1, ...each })
  expect(timeline.marks.map(({ words }) => words)).toEqual([
    ...['Ann', 'seat 2', 'the team', 'the lab'].map((who) => `${who}: kill cp-1/etcd`),
    'Ann answered cp-2',
    'Ann ran lab start',
    'reset by Ann',
  ])
})

it('says that the lab is starting, where a boot would look like an outage', () => {
  const { timeline, at } = lab()
  at(1000, { kind: 'lab', state: 'resetting' })
  at(2000, { kind: 'lab', state: 'booting' })
  at(5000, write(false, 2000, 5000))
  at(6000, { kind: 'lab', state: 'usable' })
  at(9000, { kind: 'lab', state: 'ready' })
  expect(timeline.boots).toEqual([{ from: 2000, to: 9000 }])
  expect(readout(timeline, 4000)).toMatch(/· the lab is starting$/)
  expect(readout(timeline, 9000)).not.toContain('starting')
})
