/** What a review can say about a design, and the rules that say it. */
import { type ChoiceId, type Design, type SelfManaged, isSelfManaged } from './choices.ts'

/** The lessons to which a review refers, by their path in the course. */
export const LESSONS = [
  'api-server/active-active',
  'api-server/balancer-pair',
  'leader-election/failover-measured',
  'leader-election/broken-election',
  'etcd/quorum',
  'etcd/stacked',
  'etcd/external',
  'etcd/two-is-worse-than-one',
  'etcd/replace-a-member',
  'etcd/backup-and-restore',
  'nodes/losing-a-worker',
  'nodes/spread',
  'production/certificates-expire',
  'production/upgrades-and-certificates',
  'production/watch-it',
  'production/design-review',
] as const
export type Lesson = (typeof LESSONS)[number]

/** The reason codes of the lab's verdicts. */
export type ProblemCode =
  | 'not-your-choice'
  | 'even-members'
  | 'two-zones'
  | 'one-member-for-all'
  | 'no-balancer'
  | 'single-balancer'
  | 'balancers-drift'
  | 'timers-too-short'
  | 'unlimited-workloads'
  | 'pods-behind-firewall'
  | 'failure-hidden'
  | 'no-operators'
  | 'too-many-machines'
  | 'too-many-zones'
  | 'balancer-unavailable'
  | 'provider-excluded'
  | 'machine-loss'
  | 'zone-loss'
  | 'no-reserve'
  | 'slow-failover'
  | 'backup-too-old'
  | 'not-restorable'
  | 'no-alert'
  | 'not-repeatable'
  | 'certificates-expire'
  | 'etcd-exposed'
  | 'not-isolated'

export interface Remark {
  /** What would happen with this design, and why. */
  readonly reason: string
  /** The choices that cause it. */
  readonly choices: readonly ChoiceId[]
  /** The lesson that shows it. */
  readonly lesson: Lesson
  /** Anchor of a heading in that lesson. */
  readonly section?: string
}

/** The review's own lesson explains three subjects that no other lesson has. */
export const ON_CODE = {
  lesson: 'production/design-review',
  section: 'infrastructure-as-code',
} as const
export const ON_PROVIDERS = {
  lesson: 'production/design-review',
  section: 'with-a-provider',
} as const
export const ON_KEYS = {
  lesson: 'production/design-review',
  section: 'the-recommended-design',
} as const

export const ON_CERTIFICATES = {
  lesson: 'production/upgrades-and-certificates',
  section: 'certificate-expiry-and-renewal',
} as const

/** A reason to refuse a design. */
export interface Problem extends Remark {
  readonly code: ProblemCode
  /** If several choices cause the problem: the one that must change. Absent if any of them could. */
  readonly mistake?: ChoiceId
}

export interface Finding extends Problem {
  readonly kind: 'conflict' | 'means' | 'need'
}

/** Returns null if it has nothing to say about the design. */
export type Rule = (design: Design) => Problem | null

/** One of a company's needs or means. The lesson shows `words`, so the description and the check cannot differ. */
export interface Requirement {
  readonly words: string
  readonly check: Rule
}

/** Makes a rule about choices that only a company with its own control plane has. */
export function ifSelfManaged(rule: (design: SelfManaged) => Problem | null): Rule {
  return (design) => (isSelfManaged(design) ? rule(design) : null)
}

/** A part of a company's description that excludes no design. */
export const fact = (words: string): Requirement => ({ words, check: () => null })
