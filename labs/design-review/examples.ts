/** A design that passes, for each company. The last hint of each task shows it. */
import type { CompanyId, Design } from './rules/index.ts'

export const EXAMPLES = {
  shop: {
    'control-plane': 'provider',
    zones: '3',
    backup: 'daily',
    monitoring: 'both',
    setup: 'code',
  },
  factory: {
    'control-plane': 'self-managed',
    members: '3',
    topology: 'stacked',
    zones: '1',
    balancer: 'pair',
    backup: 'daily',
    timers: 'default',
    monitoring: 'both',
    setup: 'code',
    certificates: 'scheduled',
    'etcd-access': 'both',
    workloads: 'limited',
  },
  payments: {
    'control-plane': 'self-managed',
    members: '5',
    topology: 'stacked',
    zones: '3',
    balancer: 'service',
    backup: 'hourly',
    timers: 'default',
    monitoring: 'both',
    setup: 'code',
    certificates: 'upgrades',
    'etcd-access': 'both',
    workloads: 'none',
  },
} as const satisfies Record<CompanyId, Design>
