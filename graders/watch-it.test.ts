/** The tasks that compare with the evidence. `watch-it/rule.integration.test.ts` tests the task that needs promtool. */
import { describe, expect, it } from 'vitest'
import { createEvidenceLog, stamp } from '../src/grading/history/evidence-log.fixture.ts'
import type { LiveQuery } from '../src/grading/index.ts'
import { judged } from '../src/grading/verdicts/judged.fixture.ts'
import { grader } from './watch-it.ts'

/**
 * The leading scheduler is killed at 30 s, and another one takes over at 46 s. `stdout` is what the grader's command
 * prints. Prometheus last loaded its rules at `loadedMs`.
 */
function verdictOn(task: string, stdout: string, exitCode = 0, loadedMs = 9000): Promise<string> {
  const log = createEvidenceLog()
  log.start(1000, 'cp-1/kube-scheduler', 10)
  log.start(1000, 'cp-2/kube-scheduler', 20)
  log.lease(3000, 'kube-scheduler', 'cp-1_a')
  log.ready(8000)
  log.exit(30_000, 'cp-1/kube-scheduler', 10, { signal: 'SIGKILL' })
  log.lease(46_000, 'kube-scheduler', 'cp-2_b')
  const status = JSON.stringify({ data: { lastConfigTime: stamp(loadedMs) } })
  const exec = async (_node: string, argv: readonly string[]) => ({
    ok: true,
    value: { exitCode, stdout: argv.at(-1)?.endsWith('/runtimeinfo') ? status : stdout },
  })
  const query = { exec } as unknown as LiveQuery
  return judged(grader, task, { history: log.history, query, now: () => 60_000 })
}

/** A second of the lab's clock, as seconds since 1970. */
const unixTime = (second: number): number => Date.parse(stamp(second * 1000)) / 1000

describe('the reading by hand', () => {
  it.each([
    ['pass ok', 33, [0, 0, 0]],
    ['pass ok', 33, [0, 0]],
    ['fail metric-missing', 33, [0]],
    ['fail leader-in-reading', 47, [0, 1, 0]],
    ['fail not-in-a-failover', 20, [0, 0]],
    ['fail not-in-a-failover', 58, [0, 0, 0]],
  ])('is "%s" if it was saved at %d s with %j', async (verdict, second, values) => {
    const lines = values.map((n) => `leader_election_master_status{name="kube-scheduler"} ${n}`)
    expect(await verdictOn('read-by-hand', [unixTime(second), ...lines].join('\n'))).toBe(verdict)
  })

  it('is missing if there is no file', async () => {
    expect(await verdictOn('read-by-hand', '', 1)).toBe('fail no-reading')
  })
})

describe('the live alert', () => {
  const answers = (name: string, state: string, firingAt: readonly number[]): string =>
    [
      { groups: [{ rules: [{ name, state }] }] },
      { result: [{ values: firingAt.map((second) => [unixTime(second), '1']) }] },
    ]
      .map((data) => JSON.stringify({ data }))
      .join('\n')

  it.each([
    ['pass ok', 'inactive', [42, 44, 46]],
    ['pass ok', 'inactive', [10, 12, 48]],
    ['fail still-firing', 'firing', [42, 44, 46]],
    ['fail fired-before', 'firing', [26, 28, 30, 32]],
    ['fail resolved-early', 'inactive', [32, 34]],
    ['fail not-fired-yet', 'inactive', []],
    ['fail not-fired-yet', 'inactive', [12, 56]],
  ])('is "%s" if it is %s now and fired at %j', async (verdict, state, times) => {
    expect(await verdictOn('see-it-fire', answers('NoSchedulerLeads', state, times))).toBe(verdict)
  })

  it.each([
    ['pass ok', 32_000],
    ['fail loaded-afterwards', 50_000],
  ])('is "%s" if it fired at 42 s, and the rules were loaded at %d ms', async (verdict, ms) => {
    const stdout = answers('NoSchedulerLeads', 'inactive', [42, 44, 46])
    expect(await verdictOn('see-it-fire', stdout, 0, ms)).toBe(verdict)
  })

  it('does not count another alert', async () => {
    const stdout = answers('SchedulerMissing', 'inactive', [42])
    expect(await verdictOn('see-it-fire', stdout)).toBe('fail not-loaded')
  })

  it('fails if Prometheus is stopped, and decides nothing if an answer is cut off', async () => {
    expect(await verdictOn('see-it-fire', '', 7)).toBe('fail prometheus-down')
    expect(await verdictOn('see-it-fire', '{"data":', 18)).toBe('error prometheus-silent')
  })
})
