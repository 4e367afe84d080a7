// @ts-check
/** Turns the requests that writers and people send to the ledger into replies. */
import { append, fence, isAlarmed, isStalled } from './book.mjs'
import { KEPT_LINES } from './limits.mjs'

/** @import { Book, Reply } from './book.mjs' */

const HELP = `The ledger. One order arrives each second, and each must be booked exactly once.

POST /next                         prints the oldest open order, and waits for one if necessary
POST /entries?order=N&writer=NAME  books that order, even if it is booked already
GET  /entries                      prints the last ${KEPT_LINES} events
GET  /audit                        prints the totals as JSON
POST /tokens                       prints a token that is higher than all earlier ones

Both /next and POST /entries take the parameter token, a whole number that is 0 by default.
When /next has seen a token, the ledger answers requests with a lower one with 409.`

const NUMBER = /^\d{1,15}$/
const NAME = /^[\w.:@-]{1,120}$/

/**
 * Returns null if the request must wait for the next order. Then ask again after a tick.
 * @param {Book} book
 * @param {{ method: string, url: string, from: string }} request
 * @returns {Reply | null}
 */
export function respond(book, { method, url, from }) {
  const { pathname, searchParams } = URL.parse(url, 'http://ledger') ?? {}
  const token = searchParams?.get('token') ?? '0'
  if (!NUMBER.test(token))
    return { status: 400, text: 'token must be a whole number of at most 15 digits' }
  switch (`${method} ${pathname}`) {
    case 'GET /':
      return ok(HELP)
    case 'POST /next':
      return fence(book, Number(token)) ?? (book.next > book.arrived ? null : ok(book.next))
    case 'POST /entries': {
      const [order, writer] = [searchParams?.get('order') ?? '', searchParams?.get('writer') ?? '']
      if (!NUMBER.test(order)) return { status: 400, text: 'order must be a whole number' }
      if (!NAME.test(writer))
        return { status: 400, text: 'writer must be 1 to 120 letters, digits or _ . : @ -' }
      return append(book, { order: Number(order), writer, token: Number(token), from })
    }
    case 'POST /tokens':
      return fence(book, book.token + 1) ?? ok(book.token)
    case 'GET /entries':
      return ok(book.lines.join('\n'))
    case 'GET /audit':
      return ok(JSON.stringify(auditOf(book)))
    case 'GET /health/bookings':
      return isStalled(book) ? { status: 503, text: 'no order is being booked' } : ok('ok')
    case 'GET /health/audit':
      return isAlarmed(book) ? { status: 409, text: 'an order was booked twice' } : ok('ok')
    default:
      return { status: 404, text: 'the ledger has no such request. GET / lists all' }
  }
}

/** @param {Book} book */
export function auditOf({ arrived, next, lost, twice, refused, last }) {
  return {
    booked: next - 1 - lost.length,
    waiting: arrived - next + 1,
    twice,
    lost: lost.length,
    refused,
    lastWriter: last?.writer ?? '',
    lastAddress: last?.from ?? '',
  }
}

/**
 * @param {string | number} text
 * @returns {Reply}
 */
const ok = (text) => ({ status: 200, text: String(text) })
