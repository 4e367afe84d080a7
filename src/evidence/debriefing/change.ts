import type { Author } from './facts.ts'

/** Something that was done to the cluster. Its text is `what: subject`, such as `Restarted: kubelet on cp-1`. */
export interface Change {
  readonly ms: number
  readonly line: number
  readonly by: Author
  /** The member of a team who made it, if that is known. */
  readonly seat?: number
  readonly what: string
  readonly subject: string
  /** The node of a process. Absent for API objects. */
  readonly node?: string
}

export const mayBeLearners = ({ by }: Change): boolean => by === 'learner' || by === 'unknown'
