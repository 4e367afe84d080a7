import {
  DEFAULT_TIMERS,
  type Figure,
  RETRY_JITTER,
  box,
  machine,
  structure,
} from '../../src/site/figures/index.ts'

const { leaseDurationSeconds: duration, retryPeriodSeconds: retry } = DEFAULT_TIMERS
const poll = `${retry} to ${retry * (1 + RETRY_JITTER)} s`
const standby = (node: string) =>
  machine(node, [{ name: 'kube-scheduler', state: 'standby', note: 'standby' }])

export const figure: Figure = structure({
  title: 'Active/standby: three candidates, one Lease',
  about: `Three nodes each run a scheduler. In this example, the one on cp-2 is the leader: the Lease names it, and it renews the Lease every ${retry} s. The two standbys poll the Lease every ${poll}, and can take over once it has not changed for ${duration} s.`,
  rows: [
    [
      standby('cp-1'),
      machine('cp-2', [{ name: 'kube-scheduler', state: 'leads', note: 'leader (active)' }]),
      standby('cp-3'),
    ],
    [box('Lease `kube-scheduler`', { id: 'lease', note: '`holderIdentity: cp-2_…`', span: 1 })],
  ],
  links: [
    { from: 'cp-1', to: 'lease', label: `polls every\n${poll}`, tone: 'idle' },
    { from: 'cp-2', to: 'lease', label: `renews every\n${retry} s`, tone: 'lead' },
    { from: 'cp-3', to: 'lease', label: `polls every\n${poll}`, tone: 'idle' },
  ],
  result: {
    words: `A standby can take over after ${duration} s without a renewal.`,
    tone: 'plain',
  },
})
