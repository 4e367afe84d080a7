import { type Figure, timeline } from '../../src/site/figures/index.ts'

/** Knative's defaults in the ConfigMap `config-leader-election`, in seconds. */
const LEASE_DURATION = 60
const RENEW_DEADLINE = 40
const RETRY_PERIOD = 10

const givesUp = RETRY_PERIOD + RENEW_DEADLINE
const to = LEASE_DURATION + 2 * RETRY_PERIOD

export const figure: Figure = timeline({
  title: "Knative's default timers, counted from the last renewal",
  about: `The holder tries to renew after ${RETRY_PERIOD} s, and gives up if it keeps failing for another ${RENEW_DEADLINE} s. A standby cannot take over until ${LEASE_DURATION} s after the last renewal. By then, the old holder has already stopped.`,
  axis: { from: 0, to, every: RETRY_PERIOD },
  lanes: [
    {
      name: 'Holder that cannot renew',
      bars: [
        { from: 0, to: RETRY_PERIOD, label: 'retry\nperiod', tone: 'c1' },
        {
          from: RETRY_PERIOD,
          to: givesUp,
          label: `\`renew-deadline\`: ${RENEW_DEADLINE} s\nstill working`,
          tone: 'warn',
        },
        { from: givesUp, to, label: 'stopped', tone: 'idle' },
      ],
    },
    {
      name: 'Standby',
      bars: [
        { from: 0, to: LEASE_DURATION, label: `\`lease-duration\`: waits ${LEASE_DURATION} s` },
        { from: LEASE_DURATION, to, label: 'can take over', tone: 'c2' },
      ],
    },
  ],
})
