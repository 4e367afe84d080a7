import { describe, expect, it } from 'vitest'
import { CAUSES, drawBreakage } from '../labs/broken-election/breakage.ts'
import { createEvidenceLog } from '../src/grading/history/evidence-log.fixture.ts'
import { type GraderContext, drawFrom } from '../src/grading/index.ts'
import { judged } from '../src/grading/verdicts/judged.fixture.ts'
import { grader } from './broken-election.ts'
import { repaired } from './broken-election/repaired.ts'

const NODES = ['cp-1', 'cp-2', 'cp-3'] as const
const COMPONENTS = ['kube-controller-manager', 'kube-scheduler'] as const

/** `flags` are those of the standbys on cp-3. */
function lab({ elects = true, flags = '' }: { elects?: boolean; flags?: string } = {}) {
  const log = createEvidenceLog()
  for (const [i, node] of NODES.entries()) {
    for (const component of COMPONENTS) log.start(1000, `${node}/${component}`, 10 + i)
    log.start(900, `${node}/etcd`, 5)
    etcd(2000, node, 'cp-1')
  }
  for (const component of COMPONENTS) log.lease(3000, component, 'cp-2_b')
  log.ready(8000)

  function etcd(ms: number, member: string, leader: string) {
    log.write(ms, {
      kind: 'etcd',
      member,
      ok: true,
      leader,
      term: 2,
      index: 1,
      learner: false,
      dbBytes: 1,
      alarms: [],
      revision: 1,
      count: 1,
      sinceMs: ms,
    })
  }
  const renewAll = (ms: number) => {
    for (const component of COMPONENTS) log.renewal(ms, component, 'cp-2_b', { acquiredMs: 3000 })
  }
  const verdict = async () => {
    const context = {
      history: log.history,
      spec: {},
      now: () => log.history.lastMs,
      query: {
        exec: async (node: string, [program]: readonly string[]) => {
          const health = `[+]ping ok\n${elects ? '[+]leaderElection ok\n' : ''}`
          const process = `12 kube-scheduler --leader-elect=true ${node === 'cp-3' ? flags : ''}\n`
          return { ok: true, value: { exitCode: 0, stdout: program === 'curl' ? health : process } }
        },
      },
      signal: AbortSignal.timeout(1000),
      sightings: new Map(),
    } as unknown as GraderContext
    return repaired(context)
  }
  const says = async () => {
    const { status, code } = await verdict()
    return `${status} ${code}`
  }
  return { ...log, renewAll, says, verdict }
}

describe('a repaired election', () => {
  it('must be stable and survive the loss of the etcd leader', async () => {
    const one = lab()
    one.renewAll(10_000)
    expect(await one.says()).toBe('fail not-stable-yet')
    one.renewAll(40_000)
    expect(await one.says()).toBe('fail not-proven')
    one.exit(41_000, 'cp-1/etcd', 5, { signal: 'SIGKILL', by: 'learner' })
    one.start(41_500, 'cp-1/etcd', 6)
    one.renewAll(44_000)
    expect(await one.says()).toBe('fail proof-pending')
    one.renewAll(54_000)
    expect(await one.says()).toBe('pass ok')
  })

  it('waits for a holder that cannot renew while etcd has no leader', async () => {
    const one = lab()
    one.renewAll(40_000)
    one.exit(41_000, 'cp-1/etcd', 5, { signal: 'SIGKILL', by: 'learner' })
    one.start(49_000, 'cp-1/etcd', 6)
    expect(await one.says()).toBe('fail proof-pending')
    one.exit(54_000, 'cp-2/haproxy', 1)
    expect(await one.says()).toBe('fail nobody-leads')
  })

  it.each([
    ['=500ms', 'fail hasty-candidate'],
    [' 1.5s', 'fail hasty-candidate'],
    ['=1s500ms', 'fail hasty-candidate'],
    ['=2s', 'pass ok'],
    ['=1m0s', 'pass ok'],
    ['=500ms --leader-elect-renew-deadline=10s', 'pass ok'],
  ])('judges a standby with --leader-elect-renew-deadline%s as "%s"', async (value, expected) => {
    const one = lab({ flags: `--leader-elect-renew-deadline${value}` })
    one.exit(41_000, 'cp-1/etcd', 5, { signal: 'SIGKILL', by: 'learner' })
    one.renewAll(54_000)
    expect(await one.says()).toBe(expected)
  })

  it('fails when a component exits because the etcd leader is lost', async () => {
    const one = lab()
    one.renewAll(40_000)
    one.exit(41_000, 'cp-1/etcd', 5, { signal: 'SIGKILL', by: 'learner' })
    one.exit(41_800, 'cp-2/kube-scheduler', 11, { code: 1 })
    one.start(42_000, 'cp-2/kube-scheduler', 30)
    one.renewAll(43_000)
    expect(await one.says()).toBe('fail crash-looping')
    one.renewAll(90_000)
    expect(await one.says()).toBe('fail lease-moved')
  })

  it('is not proven by killing an etcd follower or by a clean exit of the leader', async () => {
    const one = lab()
    one.exit(41_000, 'cp-2/etcd', 5, { signal: 'SIGKILL', by: 'learner' })
    one.renewAll(60_000)
    expect(await one.says()).toBe('fail not-proven')
    expect((await one.verdict()).message).toContain("kill etcd's leader")
    one.exit(61_000, 'cp-1/etcd', 5, { signal: 'SIGTERM', by: 'learner' })
    one.renewAll(80_000)
    expect(await one.says()).toBe('fail not-proven')
    expect((await one.verdict()).message).toContain('etcd on cp-1 exited cleanly')
  })

  it('must have three candidates, none of which acts without the lease', async () => {
    const without = lab({ elects: false })
    without.renewAll(40_000)
    expect(await without.says()).toBe('fail acts-without-lease')
    const missing = lab()
    missing.exit(20_000, 'cp-3/kube-scheduler', 12, { code: 0, by: 'kubelet' })
    missing.renewAll(60_000)
    expect(await missing.says()).toBe('fail candidate-missing')
    const idle = lab()
    idle.renewAll(10_000)
    idle.exit(60_000, 'cp-2/haproxy', 1)
    expect(await idle.says()).toBe('fail nobody-leads')
  })
})

it.each(['kube-scheduler', 'scheduler', 'Kube Controller Manager', 'controller-manager'])(
  'identifies the component from the answer "%s"',
  async (value) => {
    const log = createEvidenceLog()
    log.ready(1000)
    log.write(2000, { kind: 'answer', task: 'component', value })
    const wanted = value.endsWith('scheduler') ? 'kube-scheduler' : 'kube-controller-manager'
    for (let seed = 0; seed < 10; seed += 1) {
      const { component } = drawBreakage((salt, n) => drawFrom(seed, salt, n))
      expect(await judged(grader, 'component', { history: log.history, seed })).toBe(
        component === wanted ? 'pass ok' : 'fail not-the-component',
      )
    }
  },
)

it('draws every cause, and disables leader election only for the controller manager', () => {
  const drawn = Array.from({ length: 200 }, (_, seed) =>
    drawBreakage((salt, n) => drawFrom(seed, salt, n)),
  )
  expect(new Set(drawn.map(({ cause }) => cause))).toEqual(new Set(CAUSES))
  for (const { cause, component } of drawn) {
    if (cause === 'switched-off') expect(component).toBe('kube-controller-manager')
  }
  expect(new Set(drawn.map(({ cause, component }) => `${component} ${cause}`)).size).toBe(7)
})
