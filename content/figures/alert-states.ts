import { type Figure, timeline } from '../../src/site/figures/index.ts'

/** The axis has no numbers: choosing the duration of `for` is the learner's task. */
const spike = { from: 3, to: 6 }
const failure = { from: 9, to: 18 }
const firesAt = failure.from + 5
const end = 21
const inactive = (from: number, to: number) =>
  ({ from, to, label: 'inactive', tone: 'idle' }) as const

export const figure: Figure = timeline({
  title: 'A condition must persist before its alert fires',
  about:
    'While the query returns a result, the alert is pending. A short spike ends before the duration in `for` has elapsed, so the alert never fires. A longer failure outlasts it: the alert fires, and resolves when the query stops returning a result.',
  axis: { from: 0, to: end },
  marks: [{ at: firesAt, label: '`for` elapsed' }],
  lanes: [
    {
      name: 'The query returns a result',
      bars: [
        { ...spike, label: 'spike' },
        { ...failure, label: 'failure' },
      ],
    },
    {
      name: 'Alert state',
      bars: [
        inactive(0, spike.from),
        { ...spike, label: 'pending', tone: 'warn' },
        inactive(spike.to, failure.from),
        { from: failure.from, to: firesAt, label: 'pending', tone: 'warn' },
        { from: firesAt, to: failure.to, label: 'firing', tone: 'bad' },
        inactive(failure.to, end),
      ],
    },
  ],
})
