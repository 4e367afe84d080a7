// @ts-check
/** The rules of the ledger. It accepts a second entry for an order, as a bank accepts a second transfer. */
import { ALARM_TICKS, KEPT_LINES, STALLED_TICKS } from './limits.mjs'

/**
 * @typedef {object} Book
 * @property {number} arrived The newest order. It also is the ledger's clock.
 * @property {number} next The oldest order that is neither booked nor lost.
 * @property {number} token The highest token so far.
 * @property {number} twice How many entries were for an order that had one already.
 * @property {number} refused How many entries were refused for their token.
 * @property {number[]} lost The orders that expired.
 * @property {{ from: string, writer: string, tick: number } | null} last The newest entry.
 * @property {number | null} twiceTick When the newest double entry came.
 * @property {string[]} lines
 *
 * @typedef {{ order: number, writer: string, token: number, from: string }} Entry
 * @typedef {{ status: number, text: string }} Reply
 */

/** @returns {Book} */
export function emptyBook() {
  const counts = { arrived: 0, next: 1, token: 0, twice: 0, refused: 0 }
  return { ...counts, lost: [], last: null, twiceTick: null, lines: [] }
}

/**
 * Lets one more order arrive. An order is lost when it has waited for `patienceTicks`.
 * @param {Book} book
 * @param {number} patienceTicks
 */
export function tick(book, patienceTicks) {
  book.arrived += 1
  for (; book.arrived - book.next >= patienceTicks; book.next += 1) {
    book.lost.push(book.next)
    log(book, `order ${book.next} LOST: no writer booked it in time`)
  }
}

/**
 * Makes `token` the only one that may write. Returns a refusal if the ledger has seen a higher one.
 * @param {Book} book
 * @param {number} token
 * @returns {Reply | undefined}
 */
export function fence(book, token) {
  if (token < book.token) return outdated(book, token)
  book.token = token
  return undefined
}

/**
 * @param {Book} book
 * @param {Entry} entry
 * @returns {Reply}
 */
export function append(book, { order, writer, token, from }) {
  const by = `by ${writer} with token ${token}`
  if (token < book.token) {
    book.refused += 1
    log(book, `order ${order} REFUSED, sent ${by}`)
    return outdated(book, token)
  }
  // A writer that reads before it has shut out its predecessor may read an order that is about to be booked.
  if (token > book.token) return { status: 400, text: `send token ${token} to /next first` }
  if (order < 1 || order > Math.min(book.next, book.arrived))
    return { status: 400, text: `/next has not named order ${order} yet` }
  if (book.lost.includes(order)) return { status: 410, text: `order ${order} has expired` }
  const isTwice = order < book.next
  if (isTwice) {
    book.twice += 1
    book.twiceTick = book.arrived
  } else book.next += 1
  book.last = { from, writer, tick: book.arrived }
  log(book, `order ${order} booked ${isTwice ? 'TWICE, now ' : ''}${by}`)
  return { status: 201, text: `booked order ${order}` }
}

/** @param {Book} book */
export const isStalled = ({ last, arrived }) => !last || arrived - last.tick >= STALLED_TICKS

/** @param {Book} book */
export const isAlarmed = ({ twiceTick, arrived }) =>
  twiceTick !== null && arrived - twiceTick < ALARM_TICKS

/**
 * @param {Book} book
 * @param {number} token
 * @returns {Reply}
 */
function outdated(book, token) {
  return { status: 409, text: `token ${token} is outdated: the ledger has seen ${book.token}` }
}

/**
 * @param {Book} book
 * @param {string} text
 */
function log({ lines }, text) {
  lines.push(`${new Date().toISOString().slice(11, 21)} ${text}`)
  if (lines.length > KEPT_LINES) lines.shift()
}
