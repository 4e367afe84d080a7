import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { Node } from '../../engines/types.ts'
import type { Observation } from '../../../wire/lab/evidence.ts'
import type { Waking } from '../../../wire/lab/incident.ts'
import { createHands } from './index.ts'

function lab(recordsSteps = true) {
  const root = mkdtempSync(join(tmpdir(), 'halab-hands-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const folder of ['etc', 'outside']) mkdirSync(join(root, folder))
  writeFileSync(join(root, 'etc/hosts'), 'old')
  const node = { name: 'cp-1', path: (inNode: string) => root + inNode } as Node
  const [lines, wakings]: [Observation[], Waking[]] = [[], []]
  const hands = createHands({
    recordsSteps,
    record: (line) => void lines.push(line),
    wake: (waking) => void wakings.push(waking),
    cluster: () => ({ nodes: new Map([['cp-1', node]]) }),
  })
  hands.begin()
  return { root, lines, wakings, hands, shell: hands.at('workstation', 'terminal', 2) }
}

test('a command is recorded with its seat, its machine and the files that it has changed', () => {
  const { root, lines, shell } = lab()
  shell.entered('vi /etc/hosts', 'cp-1')
  writeFileSync(join(root, 'etc/hosts'), 'a secret')
  writeFileSync(join(root, 'outside/key'), '')
  symlinkSync(join(root, 'outside'), join(root, 'etc/link'))
  shell.ended()
  const file = { kind: 'file', node: 'cp-1', agoMs: expect.any(Number) as number }
  expect(lines).toEqual([
    { kind: 'typed', node: 'cp-1', text: 'vi /etc/hosts', seat: 2 },
    { ...file, path: '/etc/hosts', event: 'changed' },
    { ...file, path: '/etc/link', event: 'created' },
  ])
})

test.each([
  ['written', (file: string) => writeFileSync(file, 'changed')],
  ['deleted', (file: string) => rmSync(file)],
])('a file that a long script has %s keeps its time, within that script', (_, change) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const agoMs = (idleMs: number, runsMs: number, afterChangeMs: number): unknown => {
    const { root, lines, shell } = lab()
    vi.advanceTimersByTime(idleMs)
    shell.entered('./repair && lab start')
    change(join(root, 'etc/hosts'))
    vi.advanceTimersByTime(runsMs)
    const { ctimeMs } = statSync(
      join(root, existsSync(join(root, 'etc/hosts')) ? 'etc/hosts' : 'etc'),
    )
    vi.setSystemTime(Math.ceil(ctimeMs) + afterChangeMs)
    shell.ended()
    return lines.find((line) => line.kind === 'file')?.agoMs
  }
  expect(agoMs(0, 90_000, 60_000)).toBe(60_000)
  expect(agoMs(600_000, 90_000, 120_000)).toBe(90_000)
})

test('reading wakes nobody, but a change does, and so do keys for a program that is running', () => {
  const { wakings, lines, shell } = lab(false)
  shell.entered('kubectl get pods -w')
  shell.keys()
  shell.ended()
  expect(wakings).toEqual([])
  shell.entered('read; ./fix')
  shell.keys()
  expect(wakings).toEqual([
    { why: 'by-hand', text: '`read; ./fix`' },
    { why: 'by-hand', text: 'input for `read; ./fix`' },
  ])
  expect(lines).toEqual([])
})

test('a line that begins with a space stays private, and still counts', () => {
  const { wakings, lines, shell } = lab()
  shell.entered(' login --password hunter2', 'no-such-node')
  expect(lines).toEqual([{ kind: 'typed', node: 'workstation', text: '', seat: 2 }])
  expect(wakings).toEqual([{ why: 'by-hand', text: 'a command that was not shown' }])
})

test('a login counts as watching only where its commands can be followed', () => {
  const { wakings, hands, shell } = lab()
  shell.entered('ssh cp-1')
  expect(wakings).toEqual([])
  shell.entered('ssh -T cp-1')
  hands.at('workstation', 'exec').entered('ssh cp-1')
  expect(wakings).toHaveLength(2)
})

test.each([
  ['./install && lab start && watch lab check', 0],
  ['./install; kubectl get pods -w', 0],
  ['watch lab check; ./fix', 1],
  ['lab start; kubectl get pods -w; ./fix; lab check', 1],
  ['watch kubectl get nodes; ./fix; lab check', 1],
])('Ctrl+C after the line %s is %i manual steps', (line, steps) => {
  const { wakings, shell } = lab()
  shell.entered(line)
  wakings.length = 0
  shell.keys(true)
  expect(wakings).toHaveLength(steps)
})
