import { expect, it } from 'vitest'
import { lostWorker } from '../labs/bad-gateway/scene.ts'
import { createEvidenceLog } from '../src/grading/history/evidence-log.fixture.ts'
import { judged } from '../src/grading/verdicts/judged.fixture.ts'
import { grader } from './bad-gateway.ts'

const SEED = 7
const WORKERS = [1, 2, 3].map((n) => ({
  name: `w-${n}`,
  role: 'worker' as const,
  address: `172.30.0.2${n}`,
}))

it('loses the worker that the investigation names', () => {
  expect(lostWorker(SEED)).toBe('w-3')
})

it.each([
  ['CoreDNS on w-3', 'pass ok'],
  ['w-3 dns', 'pass ok'],
  ['pod/coredns-75b975d79b-jhk6x on node/w-3', 'pass ok'],
  ['both kube-dns replicas were on w-3, which lost power', 'pass ok'],
  ['coredns on w-1', 'fail wrong-answer'],
  ['kubelet on w-3', 'fail wrong-component'],
  ['w-3 power', 'fail unclear-answer'],
  ['coredns', 'fail unclear-answer'],
  ['coredns on w-1 w-2 w-3', 'fail unclear-answer'],
  ['coredns or kube-proxy on w-3', 'fail unclear-answer'],
])('judges the answer "%s"', async (value, verdict) => {
  const log = createEvidenceLog({ nodes: WORKERS })
  log.ready(1000)
  log.write(2000, { kind: 'answer', task: 'cause', value })
  expect(await judged(grader, 'cause', { history: log.history, seed: SEED })).toBe(verdict)
})

/** A test powers w-1 off at 40 s, and ends at 80 s. The node is NotReady from 60 s, and the shop fails in `down`. */
function tested({ atOnce = 20, atEnd = 40, down = { from: 40_000, to: 62_000 } } = {}) {
  const log = createEvidenceLog()
  const note = (ms: number, topic: string, values: Record<string, string | number>) =>
    log.write(ms, { kind: 'note', topic, text: topic, values })
  log.node(2000, 'w-1', 'True')
  log.ready(10_000)
  note(40_000, 'test', { worker: 'w-1' })
  log.node(60_000, 'w-1', 'Unknown')
  log.app(10_000, down.from, true, { target: 'shop' })
  log.app(down.from, down.to, false, { target: 'shop' })
  if (down.to < 80_000) log.app(down.to, 80_000, true, { target: 'shop' })
  note(80_000, 'test-end', { lost: 1, left: 1, atOnce, atEnd })
  return judged(grader, 'again', { history: log.history })
}

it('forgives failed lookups until the node is NotReady, but not a total loss', async () => {
  expect(await tested({ atOnce: 1 })).toBe('pass ok')
  expect(await tested({ atOnce: 0 })).toBe('fail dns-lost')
})

it('fails a test in which a dead replica keeps getting lookups', async () => {
  expect(await tested({ atEnd: 38 })).toBe('pass ok')
  expect(await tested({ atEnd: 21 })).toBe('fail dns-flaky')
})

it('fails a test in which a new DNS Pod has landed on the control plane', async () => {
  const log = createEvidenceLog()
  log.ready(10_000)
  log.write(20_000, { kind: 'note', topic: 'test-start', text: '' })
  log.write(60_000, {
    kind: 'note',
    topic: 'test-end',
    text: '',
    values: { onControlPlane: true },
  })
  log.app(10_000, 60_000, true, { target: 'shop' })
  expect(await judged(grader, 'again', { history: log.history })).toBe('fail on-control-plane')
})

it('does not take lucky requests before the node is NotReady for a recovery', async () => {
  expect(await tested({ down: { from: 50_000, to: 80_000 } })).toBe('fail shop-down')
})
