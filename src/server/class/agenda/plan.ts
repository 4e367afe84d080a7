/** The plan for three hours. The class page shows it as an agenda, and a test compares the manual's table with it. */
import type { AgendaStep } from '../../../wire/agenda-api.ts'

export interface PlanStep extends Omit<AgendaStep, 'at'> {
  /** The lab of `lesson`. */
  readonly lab: string | null
}

const ROWS = [
  ['welcome', 'Welcome', 15, 'start/welcome', 'tour'],
  ['why', 'Why high availability', 25, 'start/why-high-availability', 'single-control-plane'],
  [
    'active-active',
    'API servers behind a load balancer',
    20,
    'api-server/active-active',
    'api-load-balancer',
  ],
  ['one-acts', 'Leader election and Leases', 5, 'leader-election/one-acts', 'lease-holders'],
  [
    'failover',
    'Measuring leader failover',
    20,
    'leader-election/failover-measured',
    'failover-timing',
  ],
  // The break offers the next lesson, so that its labs are ready afterwards.
  ['break', 'Break', 10, 'etcd/quorum', 'etcd-quorum'],
  ['quorum', 'Quorum and Raft', 20, 'etcd/quorum', 'etcd-quorum'],
  [
    'two-members',
    'Why two etcd members are worse than one',
    10,
    'etcd/two-is-worse-than-one',
    'two-members',
  ],
  ['losing', 'Losing a worker', 15, 'nodes/losing-a-worker', 'node-loss'],
  ['surviving', 'Surviving a lost worker', 20, 'nodes/surviving-a-lost-worker', 'node-loss'],
  ['debriefing', 'Debriefing', 20, null, null],
] as const

export type StepId = (typeof ROWS)[number][0]

export const PLAN: readonly PlanStep[] = ROWS.map(([id, title, minutes, lesson, lab]) => ({
  id,
  title,
  minutes,
  lesson,
  lab,
}))
