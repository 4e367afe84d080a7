import {
  DEFAULT_TIMERS,
  type Figure,
  RETRY_JITTER,
  timeline,
} from '../../src/site/figures/index.ts'

const {
  leaseDurationSeconds: duration,
  renewDeadlineSeconds: deadline,
  retryPeriodSeconds: retry,
} = DEFAULT_TIMERS
const slowestPoll = retry * (1 + RETRY_JITTER)
const takeover = duration + slowestPoll / 2
const [from, to] = [-3 * retry, duration + 4 * retry]

export const figure: Figure = timeline({
  title: 'The three timers of a Lease',
  about: `The leader renews every ${retry} s. When renewals fail for ${deadline} s, it exits. A standby waits until the Lease has not changed for ${duration} s, and takes over at its next poll. The time between the leader’s exit and the earliest takeover is the safety margin.`,
  axis: { from, to, every: 5 },
  marks: [{ at: 0, label: 'last renewal', step: 2 }],
  lanes: [
    {
      name: 'Leader',
      dots: [-2 * retry, -retry, 0],
      bars: [
        { from, to: retry, label: `renews every ${retry} s`, tone: 'c1', step: 1 },
        {
          from: retry,
          to: retry + deadline,
          label: `renew deadline:\nretries for ${deadline} s`,
          tone: 'warn',
          step: 2,
        },
        { from: retry + deadline, to, label: 'has exited', tone: 'idle', step: 3 },
      ],
    },
    {
      name: 'Standby',
      bars: [
        { from: 0, to: duration, label: `lease duration: no change for ${duration} s`, step: 4 },
        { from: takeover, to, label: 'new leader', tone: 'c2', step: 5 },
      ],
    },
  ],
  steps: [
    `The leader renews the Lease once per retry period, every ${retry} s.`,
    `If a renewal fails, the leader keeps working and retries until the renew deadline, ${deadline} s later.`,
    'Then it exits, because it can no longer be sure that it is the leader.',
    `Each standby waits ${duration} s from the last change it saw, measured on its own clock.`,
    `Standbys poll every ${retry} to ${slowestPoll} s. The first to find the Lease expired takes over. By then, the old leader has exited.`,
  ],
})
