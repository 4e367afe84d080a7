import { expect, test } from 'vitest'
import type { RecordedStep } from '../../evidence/recording/index.ts'
import { cuesOf, isWait, outputAt, speedAt } from './cues.ts'

const step = (from: number, more: Partial<RecordedStep> = {}): RecordedStep => ({
  node: 'workstation',
  commands: 'true',
  from,
  to: from + 100,
  output: [],
  ...more,
})

test('a block takes the unshown steps after it along, unless a task stands between them', () => {
  const steps = [
    step(0, { unshown: true }),
    step(1000),
    step(2000, { unshown: true }),
    step(3000, { unshown: true, task: 'fix' }),
    step(9000, { repeated: { runs: 4, since: 4000 } }),
  ]
  expect(cuesOf(steps, 12_000)).toEqual([
    { block: 0, steps: steps.slice(1, 3), from: 1000, to: 2999 },
    { task: 'fix', steps: [steps[3]], from: 3000, to: 3999 },
    { block: 1, steps: [steps[4]], from: 4000, to: 12_000 },
  ])
})

test('output appears when it was printed, and only a long wait is sped up', () => {
  const watch = step(0, {
    output: [
      [0.5, 'o', 'Pending'],
      [12.5, 'o', '\nRunning'],
    ],
  })
  const cue = { steps: [watch], from: 0, to: 14_000 }
  expect([400, 500, 13_000].map((ms) => outputAt(watch, ms))).toEqual([
    '',
    'Pending',
    'Pending\nRunning',
  ])
  expect([100, 5_000, 13_000].map((ms) => speedAt(ms, cue))).toEqual([1, 4, 1])
  expect(speedAt(11_000, cue, [10_000]), 'after a takeover').toBe(1)
})

test.each([
  ['sleep 4; lab check serve', true],
  ['lab check a --json | jq -r .status', true],
  ['lab check a; lab power-on cp-1', false],
  ['lab answer cause disk', false],
])('the unshown step %j is only a wait: %s', (commands, expected) => {
  expect(isWait(step(0, { commands, unshown: true }))).toBe(expected)
  expect(isWait(step(0, { commands }))).toBe(false)
})
