import fc from 'fast-check'
import { expect, test } from 'vitest'
import { type EvidenceLog, createEvidenceLog } from '../../grading/history/evidence-log.fixture.ts'
import { debrief } from './debrief.ts'
import { postMortem } from './markdown.ts'

const head = {
  name: 'mine',
  lab: 'no-answer',
  module: 'incidents',
  title: 'No answer',
  startedAt: '2026-03-01T12:00:00.000Z',
  tasks: [
    { id: 'serve', title: '', kind: 'do' },
    { id: 'why', title: '', kind: 'question' },
    { id: 'never', title: '', kind: 'do' },
  ],
} as const

const passes = (log: EvidenceLog, ms: number, task: string) =>
  log.write(ms, { kind: 'verdict', task, status: 'pass', code: 'ok', message: '' })
const of = ({ lines }: EvidenceLog) => debrief({ head, lines })

/** An incident that is ready at 10 s. The application fails until 60 s, and the learner deletes a Pod at 30 s. */
function incident(): EvidenceLog {
  const log = createEvidenceLog()
  log.pod(5_000, 'a', { name: 'web-a' })
  log.ready(10_000)
  log.pod(30_000, 'a', { name: 'web-a', deleting: true })
  log.app(8_000, 60_000, false)
  log.probe(8_000, 60_000, true)
  return log
}

function repaired(): EvidenceLog {
  const log = incident()
  passes(log, 70_000, 'serve')
  log.app(60_000, 100_000, true)
  log.probe(60_000, 100_000, true)
  return log
}

test('an incident begins when the lab is ready, and each test of the last task is an outage of its own', () => {
  const log = repaired()
  log.write(100_000, { kind: 'director', event: 'start' })
  log.write(110_000, { kind: 'director', event: 'start' })
  passes(log, 118_000, 'never')
  log.app(100_000, 120_000, true)
  log.probe(100_000, 120_000, true)
  expect(of(log).outages).toMatchObject([
    {
      began: '2026-03-01T12:00:10.000Z',
      firstChange: { afterMs: 20_000, by: 'unknown' },
      served: { state: 'served', afterMs: 50_000 },
      repaired: { afterMs: 60_000 },
      losses: [{ work: 'requests to web', failedMs: 50_000 }],
    },
    { served: { state: 'not-interrupted' }, repaired: null },
    { served: { state: 'not-interrupted' }, repaired: { afterMs: 8_000 } },
  ])
})

test('a file that a long script changed before an outage is no answer to that outage', () => {
  const firstChange = (agoMs: number) => {
    const log = repaired()
    log.write(100_000, { kind: 'director', event: 'start' })
    log.write(120_000, { kind: 'file', node: 'lb-1', path: '/etc/hosts', event: 'changed', agoMs })
    log.app(100_000, 130_000, true)
    return of(log).outages[1]?.firstChange
  }
  expect(firstChange(25_000)).toBeNull()
  expect(firstChange(15_000)).toEqual({ afterMs: 5_000, by: 'unknown' })
})

test('until an incident is repaired or over, changes that may give its cause away are withheld', () => {
  const log = incident()
  log.fault(61_000, 'freeze', 'w-1', 'begin', { by: 'schedule' })
  log.fault(62_000, 'kill', 'cp-1/etcd', 'begin', { by: 'learner' })
  expect(postMortem(of(log))).toContain('cp-1/etcd was killed')
  expect(JSON.stringify(of(log))).not.toMatch(/web-a|w-1/)
  expect(of(log).outages).toMatchObject([{ served: { state: 'not-served' }, repaired: null }])
  log.write(63_000, { kind: 'lab', state: 'ended' })
  expect(postMortem(of(log))).toMatch(/web-a.*w-1/s)
})

test('a covered lab reveals nothing, until it is uncovered, reset or over', () => {
  const covered = () => {
    const log = repaired()
    log.write(100_000, { kind: 'director', event: 'cover' })
    log.write(101_000, { kind: 'note', topic: 'drill', text: 'cp-3 is broken' })
    return log
  }
  expect(of(covered())).toMatchObject({ covered: true, outages: [], outside: { events: [] } })
  const [uncovered, reset, ended] = [covered(), covered(), covered()]
  uncovered.write(102_000, { kind: 'director', event: 'uncover' })
  reset.reset(102_000)
  ended.write(102_000, { kind: 'lab', state: 'ended' })
  for (const log of [uncovered, reset, ended])
    expect(postMortem(of(log))).toContain('cp-3 is broken')
  expect(debrief({ head, lines: covered().lines, isCut: true }).covered).toBe(false)
})

test('an interruption is put after the learner’s last change, but not if the lab acted meanwhile', () => {
  const setbacks = (labActs: readonly number[]) => {
    const log = repaired()
    log.fault(101_000, 'power-off', 'cp-1', 'begin', { by: 'learner' })
    log.fault(104_000, 'freeze', 'cp-2', 'begin', { by: 'learner' })
    for (const ms of labActs) log.fault(ms, 'freeze', 'cp-3', 'begin', { by: 'schedule' })
    log.probe(100_000, 105_000, true)
    log.probe(105_000, 125_000, false)
    log.app(100_000, 106_000, true)
    log.app(106_000, 125_000, true, { late: true, tookMs: 700 })
    return of(log).outages[0]?.events.filter(({ followedBy }) => followedBy)
  }
  expect(setbacks([])).toMatchObject([
    {
      text: 'cp-2 is frozen',
      followedBy: [
        { work: 'writes via lb', state: 'failed', afterMs: 1_000, forMs: 20_000 },
        { work: 'requests to web', state: 'slow', afterMs: 2_000, forMs: 19_000 },
      ],
    },
  ])
  expect(setbacks([104_500])).toEqual([])
})

test('a pause and the wait in a pool take no time, and a gap is neither a loss nor a setback', () => {
  const log = createEvidenceLog()
  log.ready(10_000)
  log.write(11_000, { kind: 'lab', state: 'paused', by: 'pool' })
  log.ready(500_000)
  log.probe(500_000, 510_000, false)
  log.gap('pause', 510_000, 600_000)
  log.probe(600_000, 605_000, false)
  log.probe(605_000, 620_000, true)
  log.fault(619_000, 'kill', 'cp-1/etcd', 'begin', { by: 'learner' })
  log.gap('recorder', 620_000, 630_000)
  log.probe(630_000, 632_000, false)
  log.probe(632_000, 640_000, true)
  const [outage] = of(log).outages
  expect(outage).toMatchObject({
    served: { afterMs: 42_000 },
    losses: [{ failedMs: 17_000, unobservedMs: 10_000 }],
  })
  expect(outage?.events.filter(({ followedBy }) => followedBy)).toEqual([])
  expect(postMortem(of(log), 'UTC')).toMatch(
    /From 12:08:30, for 1 min 30 s, the lab was paused.\n- From 12:10:20, for 10 s, the recorder could not observe: .*writes via lb/,
  )
})

test('Pods that Kubernetes removes are not changes, and a rollout is one change', () => {
  const log = repaired()
  const old = { owner: 'ReplicaSet/web-1', deleting: true }
  log.pod(5_000, 'b', { owner: old.owner })
  log.pod(101_000, 'c', { deleting: true, owner: 'Job/c', reason: 'PreemptionByScheduler' })
  log.pod(110_000, 'd', { owner: 'ReplicaSet/web-2' })
  log.pod(115_000, 'b', old)
  log.pod(120_000, 'e', { ...old, name: 'web-e', reason: 'EvictionByEvictionAPI' })
  const changes = of(log).outages[0]?.events.filter(({ by, at }) => by && at > '2026-03-01T12:01')
  expect(changes?.map(({ text }) => text)).toEqual([
    'Began a rollout: Deployment default/web',
    'Evicted: Pod default/web-e',
  ])
})

test('an edit is listed once, even if a webhook line records the same write', () => {
  const log = repaired()
  const edit = (ms: number, type: string, event: 'changed' | 'deleted') =>
    log.write(ms, { kind: 'edit', type, name: 'web', event, resourceVersion: String(ms) })
  log.webhook(5_000, { type: 'validating' })
  edit(101_000, 'ValidatingWebhookConfiguration', 'changed')
  edit(110_000, 'ValidatingWebhookConfiguration', 'changed')
  log.webhook(110_000, { type: 'validating', failurePolicy: 'Ignore' })
  edit(120_000, 'FlowSchema', 'deleted')
  const changes = of(log).outages[0]?.events.filter(({ by, at }) => by && at > '2026-03-01T12:01')
  expect(changes?.map(({ text }) => text)).toEqual([
    'Changed: ValidatingWebhookConfiguration web',
    'Set to the failure policy Ignore: validating webhook web.example.com of web',
    'Deleted: FlowSchema web',
  ])
})

test('text from the lab stays text in the post-mortem', () => {
  const log = repaired()
  log.write(100_000, { kind: 'note', topic: 'x', text: 'a|b\n# <img> [c](d) \u001b[2J' })
  expect(postMortem(of(log))).toContain(String.raw`| a\|b \# \<img\> \[c\](d)  \[2J `)
})

test('a lab without a debriefing is refused', () => {
  expect(() => debrief({ head: { ...head, module: 'etcd' }, lines: [] })).toThrow(
    'has no debriefing',
  )
})

test('a recording with a damaged field gives a post-mortem, or is refused as a bad recording', () => {
  const { lines } = repaired()
  fc.assert(
    fc.property(
      fc.nat(lines.length - 1),
      fc.nat(),
      fc.jsonValue({ maxDepth: 1 }),
      (at, field, value) => {
        const damaged = lines.map((line, i) => {
          const keys = Object.keys(line)
          return i === at ? { ...line, [keys[field % keys.length] ?? '']: value } : line
        })
        let result: unknown
        try {
          result = postMortem(debrief({ head, lines: damaged })).split(':')[0]
        } catch (error) {
          result = (error as { code?: string }).code ?? error
        }
        expect(['# Post-mortem', 'bad-recording']).toContain(result)
      },
    ),
  )
})

test('a change after the repair is not the first change, and the set-up’s rollout hides no deletion', () => {
  const log = createEvidenceLog()
  const pod = { name: 'web-a', owner: 'ReplicaSet/web-1' }
  log.pod(5_000, 'a', pod)
  log.ready(10_000)
  passes(log, 20_000, 'serve')
  log.pod(30_000, 'a', { ...pod, deleting: true })
  expect(of(log).outages).toMatchObject([
    { firstChange: null, events: [{ text: 'Deleted: Pod default/web-a' }] },
  ])
})

test('the debriefing of a team says who did what, as far as the evidence can tell', () => {
  const log = repaired()
  const fault = { kind: 'fault', fault: 'freeze', phase: 'begin', by: 'learner' } as const
  log.write(100_100, { ...fault, target: 'cp-1', seat: 1 })
  log.write(100_200, { ...fault, target: 'cp-2', seat: 2 })
  log.write(100_300, { ...fault, target: 'cp-3' })
  log.write(100_400, { kind: 'answer', task: 'why', value: 'dns', seat: 2 })
  const rowsOf = (members?: readonly { seat: number; name: string }[]) =>
    postMortem(debrief({ head, lines: log.lines, members }))
      .split('\n')
      .filter((row) => /frozen|Answered/.test(row))
      .map((row) => row.split('|').at(-2)?.trim())
  expect(rowsOf()).toEqual(['seat 1', 'seat 2', 'the team', 'seat 2'])
  expect(rowsOf([{ seat: 2, name: 'Ben' }])).toEqual(['seat 1', 'Ben', 'the team', 'Ben'])
})

/** The learner ends the outage with an editor, fails a first test by hand, prepares, and passes the second. */
function told(): EvidenceLog {
  const log = createEvidenceLog()
  const note = (ms: number, topic: string, text: string, values = {}) =>
    log.write(ms, { kind: 'note', topic, text, values })
  const typed = (ms: number, text: string) => log.write(ms, { kind: 'typed', node: 'lb-1', text })
  const tested = (ms: number, status: 'pass' | 'fail', code: string, message: string) => {
    log.write(ms, { kind: 'director', event: 'start' })
    note(ms + 5_000, 'test', 'w-2 hangs')
    note(ms + 9_000, 'test-end', 'The test is over')
    log.write(ms + 9_500, { kind: 'verdict', task: 'never', status, code, message })
  }
  log.ready(10_000)
  note(10_000, 'incident-story', '', {
    trigger: 'A bad ACL.',
    rootCause: 'One path.',
    users: 'app/web',
  })
  log.write(20_000, { kind: 'typed', node: 'workstation', text: 'kubectl get pods', reads: true })
  typed(30_000, 'vi haproxy.cfg | `x`')
  log.write(55_000, {
    kind: 'file',
    node: 'lb-1',
    path: '/etc/haproxy/haproxy.cfg',
    event: 'changed',
  })
  log.app(10_000, 60_000, false)
  passes(log, 66_000, 'serve')
  tested(
    70_000,
    'fail',
    'by-hand',
    'Test 1: A manual step ended the test. Run lab start to test again.',
  )
  typed(85_000, 'kubectl scale deployment web --replicas=3')
  tested(90_000, 'pass', 'ok', 'Test 2: The shop answered.')
  log.app(60_000, 100_000, true)
  return log
}

test('the story of an incident says what broke, what ended it, and whether the fix held', () => {
  const { story, tests, chart } = of(told()).incident ?? {}
  expect(story).toEqual({
    trigger: 'A bad ACL.',
    rootCause: 'One path.',
    impact: 'The outage lasted 50 s. In that time, 100 % of users’ requests failed.',
    endedBy:
      "Users were served again 30 s after step 1. (1) `vi haproxy.cfg | 'x'` → Edited: /etc/haproxy/haproxy.cfg on lb-1.",
    prevention:
      'It held (test 2). The shop answered. Changes between the outage and this test: (2) `kubectl scale deployment web --replicas=3`.',
  })
  expect(tests).toMatchObject([
    { result: 'void', strikes: ['w-2 hangs'], verdict: 'A manual step ended the test.' },
    { result: 'held' },
  ])
  expect([chart?.slices[0]?.failed, chart?.slices.at(-2)?.failed]).toEqual([1, 0])
})

test('the post-mortem draws the incident, and a command cannot break its table', () => {
  const markdown = postMortem(of(told()), 'UTC')
  expect(markdown).toMatch(
    /^failed {2}█{33}.·{26}\nslow {4}·{60}\nsteps +1 +2\ntests +\[1 – +\] +\[2 ✓ +\]$/m,
  )
  expect(markdown).toContain("(1) Ran on lb-1: `vi haproxy.cfg \\| 'x'`")
  expect(markdown).toContain('Looked on workstation: `kubectl get pods`')
})
