/** The twelve choices of a design, and their values. Labels are short enough for a list on a phone. */
export const CHOICES = {
  'control-plane': {
    label: 'Who runs the control plane',
    values: { 'self-managed': 'The company itself', provider: 'A cloud provider' },
  },
  members: {
    label: 'etcd members',
    values: { '1': '1', '2': '2', '3': '3', '4': '4', '5': '5', '7': '7' },
  },
  topology: {
    label: 'Topology',
    values: { stacked: 'Stacked etcd', external: 'External etcd' },
  },
  zones: { label: 'Zones', values: { '1': '1', '2': '2', '3': '3' } },
  balancer: {
    label: 'Load balancer',
    values: {
      none: 'None',
      single: 'One',
      pair: 'A pair with a virtual IP (VRRP)',
      service: 'A redundant balancer service',
    },
  },
  backup: {
    label: 'Backup',
    values: {
      none: 'None',
      local: 'Hourly, kept in the cluster',
      untested: 'Hourly, off-site, never tested',
      daily: 'Daily, off-site, tested',
      hourly: 'Hourly, off-site, tested',
    },
  },
  timers: {
    label: 'Leader election timers',
    values: {
      short: 'Short: lease 3 s, deadline 2 s',
      default: 'Default: lease 15 s, deadline 10 s',
      long: 'Long: lease 60 s, deadline 40 s',
    },
  },
  monitoring: {
    label: 'Monitoring',
    values: {
      none: 'None',
      inside: 'Metrics, from inside the cluster',
      outside: 'Checks from outside',
      both: 'Metrics, and checks from outside',
    },
  },
  setup: {
    label: 'How the cluster is set up',
    values: {
      'by-hand': 'By hand, from memory',
      runbook: 'By hand, from a tested runbook',
      code: 'Infrastructure as code',
    },
  },
  certificates: {
    label: 'Certificates',
    values: {
      unplanned: 'Renewed when something fails',
      upgrades: 'Renewed by each upgrade',
      scheduled: 'Renewed every six months',
      'ten-years': 'Valid for ten years',
    },
  },
  'etcd-access': {
    label: 'Access to etcd',
    values: {
      open: 'Open to the network',
      firewall: 'Firewall only',
      tls: 'Client certificates only',
      both: 'Client certificates and firewall',
    },
  },
  workloads: {
    label: 'Workloads on control plane nodes',
    values: {
      none: 'None',
      limited: 'Allowed, with limits',
      unlimited: 'Allowed, without limits',
    },
  },
} as const

export type ChoiceId = keyof typeof CHOICES
export const CHOICE_IDS = Object.keys(CHOICES) as readonly ChoiceId[]

const PROVIDER_CHOICES: readonly ChoiceId[] = [
  'members',
  'topology',
  'balancer',
  'timers',
  'certificates',
  'etcd-access',
  'workloads',
]

type Values = { readonly [Id in ChoiceId]: keyof (typeof CHOICES)[Id]['values'] }

/** A design in which choices may be missing. */
export type Draft = Partial<Values>

export type SelfManaged = Values & { readonly 'control-plane': 'self-managed' }
type Provided = Draft &
  Pick<Values, 'zones' | 'backup' | 'monitoring' | 'setup'> & {
    readonly 'control-plane': 'provider'
  }
export type Design = SelfManaged | Provided

export function isSelfManaged(design: Design): design is SelfManaged {
  return design['control-plane'] === 'self-managed'
}

/** The choices that are not the company's, because a provider runs the control plane. */
export function leftToProvider(draft: Draft): readonly ChoiceId[] {
  return draft['control-plane'] === 'provider' ? PROVIDER_CHOICES : []
}

/** The choices that the company still has to make. */
export function missingIn(draft: Draft): readonly ChoiceId[] {
  return CHOICE_IDS.filter((id) => draft[id] === undefined && !leftToProvider(draft).includes(id))
}

export function isComplete(draft: Draft): draft is Design {
  return missingIn(draft).length === 0
}
