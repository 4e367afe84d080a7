/** Tests the drills' grader on written evidence: a healthy cluster in which the active scheduler, on cp-1, crashes. */
import { describe, expect, it } from 'vitest'
import { BALANCERS, CONTROL_PLANES, PARTS, WORKERS, drawFailures } from '../labs/drills/failures.ts'
import { type EvidenceLog, createEvidenceLog } from '../src/grading/history/evidence-log.fixture.ts'
import type { GraderContext, Verdict } from '../src/grading/index.ts'
import { grader } from './drills.ts'

/** With this seed, the first drill misspells the scheduler's flag bind-address. */
const SEED = 1
const RIGHT = 'cp-1 scheduler bind-adress'
const [CRASH_MS, TAKEOVER_MS, REPAIR_MS, END_MS] = [10_000, 26_000, 40_000, 60_000]
const NODES = [
  ...CONTROL_PLANES.map((name) => ({ name, role: 'control-plane' as const })),
  ...WORKERS.map((name) => ({ name, role: 'worker' as const })),
  ...BALANCERS.map((name) => ({ name, role: 'load-balancer' as const })),
].map((node, i) => ({ ...node, address: `172.30.0.${11 + i}` }))

/** A cluster that works until `END_MS`, except that writes fail for `writesLostMs` from the crash on. */
function healthy(writesLostMs = 0): EvidenceLog {
  const log = createEvidenceLog({ nodes: NODES })
  for (const node of CONTROL_PLANES) {
    for (const program of ['kubelet', 'kube-scheduler', 'kube-controller-manager'])
      log.start(0, `${node}/${program}`, 1)
    log.probe(0, END_MS, true, { target: node, op: 'readyz' })
    log.etcd(0, END_MS, node, { leader: 'cp-1' })
    for (const balancer of BALANCERS) log.balancer(0, node, true, balancer)
  }
  for (const node of WORKERS) {
    log.start(0, `${node}/kubelet`, 0)
    log.node(0, node, 'True')
    log.pod(0, node, { node, owner: 'ReplicaSet/web-1', phase: 'Running', ready: true })
  }
  for (const node of BALANCERS)
    for (const program of ['haproxy', 'keepalived']) log.start(0, `${node}/${program}`, 1)
  log.lease(100, 'kube-scheduler', 'cp-1_a')
  log.lease(100, 'kube-controller-manager', 'cp-2_b')
  log.probe(0, CRASH_MS, true)
  if (writesLostMs > 0) log.probe(CRASH_MS, CRASH_MS + writesLostMs, false)
  log.probe(CRASH_MS + writesLostMs, END_MS, true)
  log.app(0, END_MS, true)
  log.ready(1000)
  return log
}

function crashed(log = healthy()): EvidenceLog {
  log.exit(CRASH_MS, 'cp-1/kube-scheduler', 1, { signal: 'SIGKILL' })
  const values = { number: 1, node: 'cp-1', sinceMs: CRASH_MS }
  log.write(CRASH_MS, { kind: 'note', topic: 'drill', text: 'Drill 1 begins', values })
  log.lease(TAKEOVER_MS, 'kube-scheduler', 'cp-3_c')
  return log
}

function restarted(log = crashed()): EvidenceLog {
  log.start(REPAIR_MS, 'cp-1/kube-scheduler', 2)
  return log
}

/**
 * Grades tasks at `END_MS`, with one memory. `healthz` is what the scheduler's health check prints, and `exitCode` is
 * the result of the search for the setting in its command line.
 */
function grading(log: EvidenceLog, healthz = '[+]leaderElection ok', exitCode = 0) {
  const context = {
    history: log.history,
    seed: SEED,
    spec: {},
    now: () => END_MS,
    sightings: new Map(),
    query: { exec: () => Promise.resolve({ ok: true, value: { stdout: healthz, exitCode } }) },
  } as unknown as GraderContext
  return async (task: string, ...answers: string[]): Promise<Verdict> => {
    for (const value of answers) log.write(END_MS, { kind: 'answer', task, value })
    const check = grader.tasks[task]
    if (typeof check !== 'function') throw new Error(`no check for ${task}`)
    return check(context)
  }
}

it('draws each of the six parts once, in an order that depends on the seed', () => {
  const orders = [1, 2, 3].map((seed) => drawFailures(seed).map(({ part }) => part))
  for (const order of orders) expect(order.toSorted()).toEqual(PARTS.toSorted())
  expect(new Set(orders.map(String)).size).toBe(3)
})

it('judges no task of a drill that has not begun', async () => {
  const grade = grading(restarted())
  for (const task of ['what-2', 'repair-2', 'cost-2'])
    expect(await grade(task)).toMatchObject({ status: 'fail', code: 'not-started' })
})

describe('the diagnosis', () => {
  it.each([
    [RIGHT, 'ok'],
    ['cp-1/kube-scheduler --bind-adress=127.0.0.1', 'ok'],
    ['CP-1, scheduler, "--bind-address"', 'ok'],
    ['cp-2 scheduler bind-adress', 'not-what-failed'],
    ['cp-1 controller manager bind-adress', 'not-what-failed'],
    ['cp-1 scheduler /etc/kubernetes/manifests/kube-scheduler.yaml', 'not-the-culprit'],
    ['cp-1 scheduler', 'unclear-answer'],
    ['cp-9 scheduler bind-adress', 'unclear-answer'],
    ['cp-1 dns bind-adress', 'unclear-answer'],
  ])('judges "%s" as %s', async (answer, code) => {
    expect(await grading(crashed())('what-1', answer)).toMatchObject({ code })
  })

  it.each([
    [[RIGHT], { status: 'pass' }],
    [['the scheduler', RIGHT], { status: 'pass' }],
    [['cp-1 etcd a', 'cp-2 etcd a', RIGHT], { status: 'pass' }],
    [['cp-1 etcd a', 'cp-1 etcd a', 'cp-1 etcd a', RIGHT], { status: 'pass' }],
    [['cp-1 etcd a', 'cp-2 etcd a', 'cp-3 etcd a', RIGHT], { code: 'no-tries-left' }],
  ])('counts the tries in %j', async (answers, verdict) => {
    expect(await grading(crashed())('what-1', ...answers)).toMatchObject(verdict)
  })
})

describe('the repair', () => {
  it('passes when the program runs again in a healthy cluster', async () => {
    expect(await grading(restarted())('repair-1')).toMatchObject({ status: 'pass' })
  })

  it('is not done by the takeover of a standby, and does not name the failure', async () => {
    const { code, message } = await grading(crashed())('repair-1')
    expect(code).toBe('not-repaired')
    expect(message).not.toMatch(/scheduler|cp-1/)
  })

  it('is not done by a process that exits again', async () => {
    const log = restarted()
    log.exit(REPAIR_MS + 5000, 'cp-1/kube-scheduler', 2, { code: 1 })
    expect(await grading(log)('repair-1')).toMatchObject({ code: 'not-repaired' })
  })

  it('is not done by switching leader election off', async () => {
    const verdict = await grading(restarted(), '[+]ping ok')('repair-1')
    expect(verdict).toMatchObject({ code: 'acts-without-lease' })
  })

  it('is not done by deleting the misspelt setting, and does not name that setting', async () => {
    const { code, message } = await grading(restarted(), undefined, 1)('repair-1')
    expect(code).toBe('setting-dropped')
    expect(message).not.toMatch(/bind-add?ress/)
  })

  it('is not judged if the settings cannot be read', async () => {
    expect(await grading(restarted(), undefined, 2)('repair-1')).toMatchObject({ status: 'error' })
  })

  it('names what the learner has broken in the meantime', async () => {
    const log = crashed()
    log.node(30_000, 'w-2', 'True', { unschedulable: true })
    const { code, message } = await grading(restarted(log))('repair-1')
    expect(code).toBe('not-healthy-yet')
    expect(message).toContain('w-2')
  })

  it('is not judged while the processes cannot be observed', async () => {
    const log = crashed()
    log.gap('recorder', 30_000, null)
    expect(await grading(log)('repair-1')).toMatchObject({ status: 'error' })
  })
})

describe('the cost', () => {
  async function costAfterRepair(writesLostMs: number, ...answers: string[]): Promise<Verdict> {
    const grade = grading(restarted(crashed(healthy(writesLostMs))))
    await grade('repair-1')
    return grade('cost-1', ...answers)
  }

  it.each([
    [0, 'scheduling', 'ok'],
    [0, 'nothing', 'not-the-cost'],
    [0, 'writes scheduling controllers web', 'not-the-cost'],
    [0, 'nothing, scheduling', 'unclear-answer'],
    [2000, 'scheduling', 'ok'],
    [2000, 'scheduling and writes', 'ok'],
    [5000, 'scheduling', 'not-the-cost'],
    [5000, 'Writes, scheduler', 'ok'],
  ])('after %i ms without writes, judges "%s" as %s', async (lostMs, answer, code) => {
    expect(await costAfterRepair(lostMs, answer)).toMatchObject({ code })
  })

  it('reports the measured times', async () => {
    const { message } = await costAfterRepair(5000, 'writes scheduling')
    expect(message).toContain('writes 5.0 s, scheduling 16.0 s, controllers 0.0 s, web 0.0 s')
  })

  it('earns nothing after two wrong answers', async () => {
    const verdict = await costAfterRepair(0, 'nothing', 'web', 'scheduling')
    expect(verdict).toMatchObject({ status: 'fail', code: 'no-tries-left' })
  })

  it('does not count an answer that was given before the repair', async () => {
    const log = crashed()
    log.write(20_000, { kind: 'answer', task: 'cost-1', value: 'nothing' })
    expect(await grading(log)('cost-1')).toMatchObject({ code: 'not-over-yet' })
    const grade = grading(restarted(log))
    await grade('repair-1')
    expect(await grade('cost-1')).toMatchObject({ code: 'answered-too-early' })
    expect(await grade('cost-1', 'scheduling')).toMatchObject({ status: 'pass' })
  })
})
