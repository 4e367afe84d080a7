import type { Author } from './facts.ts'

/** Something that was done to the cluster. */
export interface Change {
  readonly ms: number
  readonly line: number
  readonly by: Author
  /** The member of a team who made it, if that is known. */
  readonly seat?: number
  readonly what: string
  readonly subject: string
  /** `clause`: `what` is the verb of `subject`. */
  readonly form?: 'clause' | 'command' | 'file'
  /** The node of a process. Absent for API objects. */
  readonly node?: string
}

export const mayBeLearners = ({ by }: Change): boolean => by === 'learner' || by === 'unknown'

/** Such as `Restarted: kubelet on cp-1`, or `w-1 lost power`. */
export const changeWords = ({ what, subject, form }: Change): string =>
  form === 'clause' ? `${subject} ${what}` : `${what}: ${subject}`
