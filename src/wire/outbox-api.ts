/** Results on their way to other systems, as the class page and the commands see them. */

export interface OutboxState {
  readonly waiting: number
  readonly refused: number
  /** How many of the waiting items are overdue. */
  readonly overdue: number
  /** The refused items, then the waiting ones, oldest first. A long list is cut. */
  readonly items: readonly OutboxItem[]
}

export interface OutboxItem {
  readonly id: string
  /** The kind of destination, e.g. `xapi`. */
  readonly kind: string
  /** The destination's name. */
  readonly destination: string
  /** The learner's name; empty for the person who runs the server. */
  readonly learner: string
  /** What is sent, e.g. `etcd-quorum: 3 of 7 points`. */
  readonly label: string
  readonly state: 'waiting' | 'refused'
  /** How many tries have failed. */
  readonly tries: number
  /** Why the last try failed; null before the first one. */
  readonly reason: string | null
  readonly queuedAt: string
  /** Null if the item was refused. */
  readonly nextTryAt: string | null
  /** True if it has waited for days. */
  readonly overdue: boolean
}
