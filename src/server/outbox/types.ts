/** What a kind of destination gives to the outbox, and what it gets from it. */
import type { DatabaseSync } from 'node:sqlite'
import type { RecordedResult } from '../store/recorded.ts'

export interface NewItem {
  /** The name under which the sender was registered. */
  readonly kind: string
  /** An id that the sender understands. The items of one destination are sent one at a time. */
  readonly destination: string
  /**
   * An item replaces the one with the same kind, destination and key, so that the newest wins. An item without a key
   * replaces nothing, and is deleted when it has been delivered.
   */
  readonly key?: string
  /** The item is deleted with this class and with this person. */
  readonly classId: string | null
  readonly person: string
  /** What instructors read beside the person's name, e.g. `etcd-quorum: 3 of 7 points`. */
  readonly label: string
  /** Any JSON value. */
  readonly payload: unknown
}

export interface Item extends Omit<NewItem, 'key'> {
  /** A UUID that is the same in every try. With it, a receiver can recognise what it already has. */
  readonly id: string
  /** How many tries have failed. */
  readonly tries: number
  /** The payload with the same key that was delivered last; undefined if none was. */
  readonly delivered: unknown
}

/** The end of one try. A reason says in plain words what happened, then what to do. It never contains a secret. */
export type Delivery =
  | { readonly outcome: 'delivered' }
  /** `afterMs` is what the destination has asked for. Until then, it gets none of its items. */
  | { readonly outcome: 'later'; readonly reason: string; readonly afterMs?: number }
  /** The item is kept, and is sent again only when an instructor says so. `isGone` stands for HTTP 410. */
  | { readonly outcome: 'refused'; readonly reason: string; readonly isGone?: true }

export interface Sender {
  /**
   * Tries once. If it throws, the item is tried again later, and the message of a `HalabError` is the reason. The signal
   * aborts when the server closes.
   */
  send(item: Item, signal: AbortSignal): Promise<Delivery>
  /** What instructors call this destination. */
  nameOf(destination: string): string
}

/**
 * Returns what to send for a result. It runs inside the transaction that saves the result, so either both are saved or
 * neither is. It reads only from `database`, and uses neither clock nor chance: if the disk is full, it runs again later,
 * and has to return the same items.
 */
export type ResultListener = (result: RecordedResult, database: DatabaseSync) => readonly NewItem[]
