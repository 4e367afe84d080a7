import { expect, it } from 'vitest'
import { createEvidenceLog } from '../src/grading/history/evidence-log.fixture.ts'
import { judged } from '../src/grading/verdicts/judged.fixture.ts'
import { grader } from './jobs-wait.ts'

/** When a job was submitted and when it got a node, in seconds. */
type Job = readonly [submitted: number, placed?: number]
const BEFORE: readonly Job[] = [
  [40, 40],
  [44, 44],
]
const AFTER: readonly Job[] = [
  [72, 72],
  [76, 76],
]

/** The verdict at 100 s, after a gap of the API from 50 s to 70 s. */
function served(jobs: readonly Job[], { manifests = 'original', answersFrom = 70 } = {}) {
  const log = createEvidenceLog()
  log.ready(1000)
  log.write(1000, { kind: 'note', topic: 'upgrade', text: '', values: { manifests: 'original' } })
  for (const [submitted, placed] of jobs) {
    const pod = { namespace: 'batch', name: `report-${submitted}` }
    log.pod(submitted * 1000, pod.name, pod)
    if (placed) log.pod(placed * 1000, pod.name, { ...pod, node: 'w-3' })
  }
  const values = { from: 50_000, manifests }
  log.write(70_000, { kind: 'note', topic: 'api-gap', text: '', values })
  const readyz = { target: 'cp-1', op: 'readyz' } as const
  log.probe(1000, 50_000, true, readyz)
  log.probe(50_500, answersFrom * 1000 - 500, false, readyz)
  log.probe(answersFrom * 1000, 100_000, true, readyz)
  log.app(1000, 100_000, true, { target: 'job-monitor' })
  return judged(grader, 'serve', { history: log.history })
}

it('passes if jobs are prompt on both sides of a gap, whose own time does not count', async () => {
  expect(await served([...BEFORE, [49, 71], ...AFTER])).toBe('pass ok')
})

it('does not pass a scheduler that stopped in the gap, even if it has caught up', async () => {
  expect(await served([...BEFORE, [72], [76]])).toBe('fail jobs-wait')
  expect(await served([...BEFORE, [72, 86], [84, 86], [88, 88]])).toBe('fail not-stable-yet')
})

it('does not pass a scheduler that had no Lease to lose when the gap began', async () => {
  expect(await served([[40, 71], [44, 71], ...AFTER])).toBe('fail not-stable-yet')
  expect(await served(AFTER)).toBe('fail not-stable-yet')
})

it('does not count a gap that was cut short, or one with a changed control plane', async () => {
  for (const change of [{ answersFrom: 58 }, { manifests: 'edited' }])
    expect(await served([...BEFORE, ...AFTER], change)).toBe('fail control-plane-touched')
})

it('does not count a test with a pause, in which a Lease of any length can expire', async () => {
  const log = createEvidenceLog()
  log.ready(1000)
  log.app(1000, 400_000, true, { target: 'job-monitor' })
  log.write(10_000, { kind: 'note', topic: 'test', text: '' })
  const values = { saw: 'takeover', node: 'w-1', takeoverMs: 310_000 }
  log.gap('pause', 60_000, 360_000)
  log.write(370_000, { kind: 'note', topic: 'test-end', text: '', values })
  expect(await judged(grader, 'again', { history: log.history })).toBe('fail paused')
})

it.each([
  ['leaderElection.renewDeadline', 'pass ok'],
  ['renewDeadline: 10s', 'pass ok'],
  ['--leader-elect-renew-deadline=10s', 'pass ok'],
  ['the renew deadline', 'pass ok'],
  ['leaseDuration', 'fail wrong-answer'],
  ['leaseDuration and renewDeadline', 'fail unclear-answer'],
])('judges the answer %s as %s', async (value, verdict) => {
  const log = createEvidenceLog()
  log.ready(1000)
  log.write(2000, { kind: 'answer', task: 'cause', value })
  expect(await judged(grader, 'cause', { history: log.history })).toBe(verdict)
})
