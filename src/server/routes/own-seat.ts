/** Routes of a learner's own machine. They are those of `seat.ts` and `join.ts`, and pass everything on to the class. */
import type { FastifyInstance } from 'fastify'
import { HalabError } from '../../lib/errors.ts'
import type { SeatState } from '../../wire/class-api.ts'
import { CODE, JOIN, NAME, NOTE, WATCHER } from '../class/input.ts'
import type { ServerContext } from '../context.ts'
import { check, EMPTY } from '../input.ts'
import type { OwnSeat, SeatChange } from '../own-seat.ts'
import { ALLOW } from '../people/access.ts'

export function ownSeatRoutes(app: FastifyInstance, { feeds }: ServerContext, seat: OwnSeat): void {
  const state = (): SeatState => {
    if (seat.state) return seat.state
    if (!seat.person)
      throw new HalabError('unknown-seat', 'This machine has no seat in a class', {
        hint: 'Join with the code of the class.',
      })
    throw new HalabError('class-offline', 'The class cannot be reached', {
      hint: 'Your course continues. Everything is sent to the class as soon as it answers.',
    })
  }
  const change = async (wanted: SeatChange): Promise<SeatState> => {
    await seat.change(wanted)
    feeds.push()
    return state()
  }

  app.get('/api/seat', ALLOW.seat, state)
  app.put('/api/seat/name', ALLOW.seat, ({ body }) =>
    change({ kind: 'name', ...check(NAME, body) }),
  )
  app.put('/api/seat/flag', ALLOW.seat, ({ body }) =>
    change({ kind: 'flag', ...check(NOTE, body), at: new Date().toISOString() }),
  )
  app.delete('/api/seat/flag', ALLOW.seat, ({ body }) => {
    check(EMPTY, body)
    return change({ kind: 'flag', note: null, at: new Date().toISOString() })
  })
  app.post('/api/seat/watchers', ALLOW.seat, ({ body }) =>
    change({ kind: 'watcher', ...check(WATCHER, body) }),
  )
  app.delete('/api/seat', ALLOW.seat, async ({ body }, reply) => {
    check(EMPTY, body)
    await seat.giveBack()
    return reply.code(204).send()
  })

  app.get('/api/join', ALLOW.anyone, () => seat.info())
  app.post('/api/join/class', ALLOW.anyone, ({ body }) => seat.preview(check(CODE, body).code))
  app.post('/api/join', ALLOW.anyone, ({ body }, reply) => {
    reply.code(201)
    return seat.join(check(JOIN, body))
  })
  app.post('/api/join/return', ALLOW.anyone, ({ body }) => seat.comeBack(check(CODE, body).code))
}
