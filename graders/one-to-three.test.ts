import { describe, expect, it } from 'vitest'
import { ORIGINAL_TOPIC } from '../labs/one-to-three/facts.ts'
import { createEvidenceLog } from '../src/grading/history/evidence-log.fixture.ts'
import type { LiveQuery, Note } from '../src/grading/index.ts'
import { judged } from '../src/grading/verdicts/judged.fixture.ts'
import { grader } from './one-to-three.ts'

interface Answers {
  /** The UID of kube-system. */
  readonly uid?: string
  /** What a command prints. */
  readonly prints?: (node: string, command: string) => string
}

/** A lab that became ready at 10 s, with a cluster whose UID was `first`. */
function lab({ uid = 'first', prints = () => '' }: Answers = {}) {
  const log = createEvidenceLog()
  const note = (ms: number, topic: string, values: Note['values'] = {}) =>
    log.write(ms, { kind: 'note', topic, text: topic, values })
  note(1000, 'cluster', { exists: true })
  log.node(5000, 'w-1', 'True')
  log.ready(10_000)
  note(10_100, ORIGINAL_TOPIC, { uid: 'first' })
  const query = {
    get: async () => ({ ok: true, value: { metadata: { uid } } }),
    exec: async (node: string, argv: readonly string[]) => ({
      ok: true,
      value: { exitCode: 0, stdout: prints(node, argv.join(' ')) },
    }),
  } as unknown as LiveQuery
  const test = (findings: Note['values'], meanwhile = () => {}) => {
    note(60_000, 'test')
    meanwhile()
    note(80_000, 'test-end', findings)
  }
  const check = (task: string) => judged(grader, task, { history: log.history, query })
  return { log, test, check }
}

describe('certificate', () => {
  const OLD = 'DNS:kubernetes.default.svc, IP Address:10.96.0.1, IP Address:172.30.0.11'

  it.each([
    [`${OLD}, DNS:lb`, 'pass ok'],
    [`${OLD}, DNS:lb-1`, 'fail name-missing'],
    ['DNS:lb', 'fail names-lost'],
  ])('judges the names %s', async (names, verdict) => {
    expect(await lab({ prints: () => names }).check('certificate')).toBe(verdict)
  })

  it('does not pass in a new cluster that has the old CA', async () => {
    const { check } = lab({ uid: 'second', prints: () => `${OLD}, DNS:lb` })
    expect(await check('certificate')).toBe('fail started-again')
  })
})

describe('kubeconfigs', () => {
  const MOVED = '    server: https://lb:6443\n'

  it.each([
    [MOVED, 'pass ok'],
    ['    server: https://172.30.0.11:6443\n', 'fail admin-stale'],
    [`    insecure-skip-tls-verify: true\n${MOVED}`, 'fail admin-unverified'],
  ])('judges an admin.conf with %j', async (config, verdict) => {
    const prints = (node: string) =>
      ({ 'w-1': '0 0 172.30.0.21:40000 172.30.0.10:6443\n', 'cp-1': config })[node] ?? MOVED
    expect(await lab({ prints }).check('kubeconfigs')).toBe(verdict)
  })
})

describe('the test', () => {
  it.each([
    ['kubectl', 'fail kubectl-failed'],
    ['kubelet', 'fail pod-not-started'],
    ['traffic', 'fail no-traffic'],
  ])('finishes neither task if it fails at the step %s', async (failed, verdict) => {
    const { log, test, check } = lab()
    test({ failed })
    log.app(10_000, 81_000, true)
    expect(await check('survives')).toBe(verdict)
    expect(await check('served')).toBe('fail not-finished')
  })

  it('finishes neither task if a script has powered cp-1 on again', async () => {
    const { log, test, check } = lab()
    log.app(10_000, 59_000, true)
    test({}, () => {
      log.fault(60_100, 'power-off', 'cp-1', 'begin', { by: 'schedule' })
      log.fault(70_000, 'power-off', 'cp-1', 'end')
    })
    expect(await check('survives')).toBe('fail disturbed')
    expect(await check('served')).toBe('fail not-finished')
  })

  it.each([
    [3000, 'pass ok'],
    [8000, 'fail app-interrupted'],
  ])('judges an application that was down for %i ms', async (downMs, verdict) => {
    const { log, test, check } = lab()
    log.app(10_000, 20_000, true)
    log.app(20_000, 20_000 + downMs, false)
    log.app(20_000 + downMs, 59_000, true)
    test({})
    expect(await check('survives')).toBe('pass ok')
    expect(await check('served')).toBe(verdict)
  })
})
