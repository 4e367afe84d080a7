import fc from 'fast-check'
import { expect, it } from 'vitest'
import { emptyBook, tick } from './book.mjs'
import { createDelay } from './delay.mjs'
import { auditOf, respond } from './protocol.mjs'

/** A ledger in which `orders` have arrived. */
function ledger(orders: number, patience = Infinity) {
  const book = emptyBook()
  for (let i = 0; i < orders; i += 1) tick(book, patience)
  const send = (method: string, url: string) => respond(book, { method, url, from: '10.0.0.1' })
  const write = (order: number, token = 0) =>
    send('POST', `/entries?order=${order}&writer=a&token=${token}`)?.status
  return { book, send, write }
}

it('accepts and reports a second entry for an order', () => {
  const { book, send, write } = ledger(1)
  expect([write(1), write(1)]).toEqual([201, 201])
  expect(auditOf(book)).toMatchObject({ booked: 1, twice: 1, waiting: 0 })
  expect(send('GET', '/health/audit')?.status).toBe(409)
  expect(send('POST', '/next')).toBeNull()
})

it('accepts only the highest token that has asked for an order', () => {
  const { send, write } = ledger(1)
  expect(write(1, 2)).toBe(400)
  expect(send('POST', '/next?token=2')).toEqual({ status: 200, text: '1' })
  expect([send('POST', '/next')?.status, write(1, 1), write(1, 2)]).toEqual([409, 409, 201])
  expect(send('POST', '/tokens')?.text).toBe('3')
  expect(write(1, 2)).toBe(409)
})

it('loses orders that wait too long, and lets no writer skip one', () => {
  const { book, write } = ledger(5, 3)
  expect([write(2), write(4), write(3)]).toEqual([410, 400, 201])
  expect(auditOf(book)).toMatchObject({ booked: 1, lost: 2, twice: 0, waiting: 2 })
})

it('delivers delayed writes just before the first write from another address', () => {
  const [delay, seen] = [createDelay(), [] as string[]]
  delay.begin(() => seen.push('caught'))
  for (const from of ['old', 'old']) delay.pass(from, () => seen.push(from))
  expect(seen).toEqual(['caught'])
  for (const from of ['new', 'old']) delay.pass(from, () => seen.push(from))
  expect(seen).toEqual(['caught', 'old', 'old', 'new', 'old'])
})

it('answers any request, and keeps each event on one line', () => {
  const value = fc.oneof(fc.string({ unit: 'binary-ascii' }), fc.nat(3).map(String))
  const query = fc.record({ order: value, writer: value, token: value })
  const entries = query.map((each) => `/entries?${new URLSearchParams(each).toString()}`)
  fc.assert(
    fc.property(fc.oneof(fc.string(), entries), (url) => {
      const { book, send } = ledger(1)
      expect([200, 201, 400, 404]).toContain(send('POST', url)?.status)
      expect(book.lines.join('')).toMatch(/^[ -~]*$/)
    }),
    { seed: 1, numRuns: 500 },
  )
})
