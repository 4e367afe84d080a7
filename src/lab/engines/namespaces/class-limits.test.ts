import { expect, test } from 'vitest'
import { limitsCheck } from './class-limits.ts'

const USER = { container: null, isRoot: false }

test('only a group with both limits needs no advice', () => {
  expect(limitsCheck({ version: 2, memory: true, cpu: true }, USER)).toMatchObject({
    message: expect.stringContaining('at most 3 GiB'),
    hint: null,
  })
})

test.each([
  [
    { version: 2, memory: false, cpu: false },
    USER,
    /take memory and CPU time away.*delegated/,
    'systemd-run',
  ],
  [{ version: 2, memory: true, cpu: false }, USER, /take CPU time away/, 'Delegate=yes'],
  [{ version: 1, memory: false, cpu: true }, USER, /take memory away/, 'cgroup v2'],
  [
    { version: 2, memory: false, cpu: false },
    { ...USER, container: 'halab' },
    /share the limits of the container/,
    'outside a container',
  ],
] as const)('%j, %j: says what holds and what to do', (limits, machine, message, hint) => {
  const check = limitsCheck(limits, machine)
  expect(check.message).toMatch(message)
  expect(check.hint).toContain(hint)
})
