/**
 * Who may do what. Each route and each WebSocket names one rule, and `may` is the only function that decides. Without a
 * rule, the answer is no.
 */
import type { Person } from './person.ts'

/** Everything that a rule can depend on, besides the person. */
export interface Subject {
  /** The class that the request is about; null if there is none. */
  readonly classId: string | null
  /** True on a learner's own machine, whose server passes the seat on to the class's server. */
  readonly hasOwnSeat?: boolean
  /** The lab in the request's path. */
  readonly lab?: {
    /** Ids of the people whose lab it is: its owner, or the members of the team that shares it. */
    readonly people: readonly string[]
    /** Ids of the people to whom one of them shows the lab. */
    readonly watchers: ReadonlySet<string>
  }
}

type Rule = (person: Person | null, subject: Subject) => boolean

const isStaff: Rule = (person, { classId }) =>
  person !== null &&
  (person.role === 'owner' || (person.role !== 'learner' && person.classId === classId))

export const RULES = {
  /** Everyone, even without a session. */
  everyone: () => true,
  /** Everyone with a session. The request concerns only what belongs to them. */
  anyone: (person) => person !== null,
  /** The people whose lab it is. */
  'lab-owner': (person, { lab }) => person !== null && !!lab?.people.includes(person.id),
  /** The people whose lab it is, and those to whom one of them shows it. */
  'lab-viewer': (person, { lab }) =>
    person !== null &&
    lab !== undefined &&
    (lab.people.includes(person.id) || lab.watchers.has(person.id)),
  /** The learners of the class. On a learner's own machine, this is the person who runs the server. */
  seat: (person, { classId, hasOwnSeat }) =>
    hasOwnSeat
      ? person?.role === 'owner'
      : person !== null && person.role === 'learner' && person.classId === classId,
  /** Instructors and helpers of the class, and the owner. */
  staff: isStaff,
  /** Instructors of the class, and the owner. */
  instructor: (person, subject) => isStaff(person, subject) && person?.role !== 'helper',
  /** The person who runs the server. */
  owner: (person) => person?.role === 'owner',
} as const satisfies Readonly<Record<string, Rule>>

export type Access = keyof typeof RULES

type RouteOptions = Readonly<Record<Access, { readonly config: { readonly access: Access } }>>
/** The options of a route for each rule: `app.get('/api/labs', ALLOW.anyone, …)`. */
export const ALLOW = Object.fromEntries(
  Object.keys(RULES).map((access) => [access, { config: { access } }]),
) as RouteOptions

export function may(
  access: Access | undefined,
  person: Person | null,
  subject: Subject = { classId: null },
): boolean {
  return access !== undefined && RULES[access](person, subject)
}
