/** Reviews a design for a company. */
import { counted } from '../../../src/lib/words.ts'
import type { ChoiceId, Design } from './choices.ts'
import { COMMON_NEEDS } from './common-needs.ts'
import type { Company } from './companies.ts'
import { CONFLICTS } from './conflicts.ts'
import type { Finding, Remark, Requirement, Rule } from './finding.ts'
import { risksOf } from './risks.ts'

export interface Review {
  /** Why the design does not pass: conflicts, then broken constraints, then unmet needs. Empty if it passes. */
  readonly findings: readonly Finding[]
  /** Empty unless the design passes. */
  readonly risks: readonly Remark[]
}

export const KIND_NAMES: Readonly<Record<Finding['kind'], string>> = {
  conflict: 'Conflict',
  means: 'Breaks a constraint',
  need: 'Unmet need',
}

export function review(design: Design, company: Company): Review {
  const found = (kind: Finding['kind'], rules: readonly Rule[]): Finding[] =>
    rules.flatMap((rule) => rule(design) ?? []).map((problem) => ({ ...problem, kind }))
  const findings = oneForEachMistake([
    ...found('conflict', CONFLICTS),
    ...found('means', rulesOf(company.means)),
    ...found('need', rulesOf([...company.needs, ...COMMON_NEEDS])),
  ])
  return { findings, risks: findings.length === 0 ? risksOf(design) : [] }
}

/** One wrong choice often breaks several rules. Its first finding then gets the reasons of the later ones, too. */
function oneForEachMistake(findings: readonly Finding[]): readonly Finding[] {
  const joined = new Map<ChoiceId | Finding, Finding>()
  for (const finding of findings) {
    const { mistake, choices, reason } = finding
    const key = mistake ?? (choices.length === 1 ? choices[0] : undefined) ?? finding
    const first = joined.get(key)
    joined.set(key, first ? { ...first, reason: `${first.reason} ${reason}` } : finding)
  }
  return [...joined.values()]
}

const rulesOf = (requirements: readonly Requirement[]): readonly Rule[] =>
  requirements.map(({ check }) => check)

/** The result in one sentence. */
export function summaryOf({ findings }: Review, { name }: Company): string {
  return findings.length === 0
    ? `The design suits ${name}: it has no conflict, meets every need, and stays within the constraints.`
    : `The design does not suit ${name} yet: the review found ${counted(findings.length, 'problem')}.`
}
