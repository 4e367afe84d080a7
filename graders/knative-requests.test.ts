import { expect, it } from 'vitest'
import { createEvidenceLog } from '../src/grading/history/evidence-log.fixture.ts'
import { judged } from '../src/grading/verdicts/judged.fixture.ts'
import { grader as autoscalerGrader } from './knative-autoscaler.ts'
import { grader } from './knative-requests.ts'

const SERVING = { namespace: 'knative-serving' }
const ACTIVATOR = 'w-1/pod/knative-serving/activator-a/activator'

function lab() {
  const log = createEvidenceLog()
  const pod = (ms: number, name: string, owner: string, more: object) =>
    log.pod(ms, name, { name, owner: `ReplicaSet/${owner}-5c67`, ready: true, ...more })
  const report = (ms: number, more: object) => pod(ms, 'report-a', 'report-00001-deployment', more)
  const request = (from: number, to: number, status: number, servedBy = '-') =>
    log.write(to + 500, {
      kind: 'note',
      topic: 'request',
      text: 'A request',
      values: { from, to, status, pod: servedBy },
    })
  pod(500, 'activator-a', 'activator', { ...SERVING, node: 'w-1' })
  log.start(500, ACTIVATOR, 7)
  return { ...log, pod, report, request, context: { history: log.history } }
}

it('does not believe a line of the log that no Pod confirms', async () => {
  const one = lab()
  one.ready(1000)
  one.request(2000, 14_000, 200, 'report-a')
  expect(await judged(grader, 'from-zero', one.context)).toBe('fail not-from-zero')
  one.exit(21_000, ACTIVATOR, 7, { signal: 'SIGKILL' })
  one.request(15_000, 21_000, 502)
  expect(await judged(grader, 'held-lost', one.context)).toBe('fail none-lost')
})

it('passes a start from zero only when no Pod has replaced the one that stopped', async () => {
  const one = lab()
  one.ready(1000)
  one.report(2500, { ready: false })
  one.report(13_900, {})
  one.request(2000, 14_000, 200, 'report-a')
  expect(await judged(grader, 'from-zero', one.context)).toBe('fail still-running')
  const second = (ms: number, more: object) =>
    one.pod(ms, 'report-b', 'report-00001-deployment', more)
  one.report(15_000, { deleting: true })
  expect(await judged(grader, 'from-zero', one.context)).toBe('fail still-running')
  second(15_300, { ready: false })
  second(26_000, {})
  expect(await judged(grader, 'from-zero', one.context)).toBe('fail replaced')
  second(30_000, { deleting: true })
  second(34_000, { deleting: true, ready: false })
  expect(await judged(grader, 'from-zero', one.context)).toBe('pass ok')
})

it('does not count a slow request to a ready Pod as held', async () => {
  const one = lab()
  one.ready(1000)
  one.report(1500, {})
  one.exit(6000, ACTIVATOR, 7, { signal: 'SIGKILL' })
  one.request(2000, 6000, 502)
  expect(await judged(grader, 'held-lost', one.context)).toBe('fail none-lost')
})

it.each([
  [502, 'pass ok'],
  [503, 'fail none-lost'],
])('judges a request that got %i after half a second', async (status, verdict) => {
  const one = lab()
  one.ready(1000)
  one.report(2200, { ready: false })
  one.exit(2600, ACTIVATOR, 7, { signal: 'SIGKILL' })
  one.request(2000, 2500, status)
  expect(await judged(grader, 'held-lost', one.context)).toBe(verdict)
})

it.each([
  [{ reason: 'EvictionByEvictionAPI' }, 'fail draining'],
  [{}, 'fail deleted-not-evicted'],
])('judges a drain whose activator ends with %o', async (how, verdict) => {
  const one = lab()
  for (const node of ['w-1', 'w-2']) one.node(500, node, 'True')
  one.pod(600, 'activator-b', 'activator', { ...SERVING, node: 'w-2' })
  one.ready(1000)
  one.node(10_000, 'w-1', 'True', { unschedulable: true })
  one.pod(11_000, 'activator-a', 'activator', { ...SERVING, node: 'w-1', deleting: true, ...how })
  expect(await judged(grader, 'drained', one.context)).toBe(verdict)
})

it('counts an autoscaler on an unplugged node as lost while the API still shows it as Ready', async () => {
  const one = lab()
  one.pod(600, 'autoscaler-a', 'autoscaler', { ...SERVING, node: 'w-2' })
  one.ready(1000)
  const says = () => judged(autoscalerGrader, 'report-refused', one.context)
  expect(await says()).toBe('fail autoscaler-runs')
  one.fault(2000, 'unplug', 'w-2', 'begin')
  one.pod(26_000, 'activator-a', 'activator', { ...SERVING, node: 'w-1', ready: false })
  expect(await says()).toBe('fail no-request')
  one.request(27_000, 28_000, 503)
  expect(await says()).toBe('pass ok')
})
