/** People of a course, as clients see them. */

/**
 * `owner`: the person who runs the server. Instructors can do everything in a class, except open one; helpers can help.
 */
export type Role = 'owner' | 'instructor' | 'helper' | 'learner'

export interface PersonSummary {
  readonly role: Role
  readonly name: string
  readonly seat: number | null
  /** Set for a learner who runs the labs on their own machine, with `halab join`. */
  readonly hasOwnMachine?: true
}

/** The learner whose lab another person looks at. */
export interface LabLearner {
  readonly name: string
  readonly seat: number | null
  readonly classTitle: string
}
