/** Routes for instructors and helpers. */
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { z } from 'zod'
import { HalabError } from '../../lib/errors.ts'
import type { ClassListing, ClassState, OpenedClass } from '../../wire/class-api.ts'
import { signature } from '../class/classroom.ts'
import { CHANGE, CLAIM, EXTEND, INVITE, MESSAGE, OPEN, SEAT } from '../class/input.ts'
import type { ClassRecord, Member } from '../class/records.ts'
import { classState } from '../class/state.ts'
import type { ServerContext } from '../context.ts'
import { check, EMPTY, ID } from '../input.ts'
import { ALLOW } from '../people/access.ts'
import { visitorOf } from '../people/visitors.ts'

const QUERY = z.object({ class: ID.optional() })

export function classRoutes(app: FastifyInstance, context: ServerContext): void {
  const { classes, classroom, joining, classSources, feeds } = context

  app.get('/api/classes', ALLOW.owner, (): ClassListing[] =>
    classes.list().map(({ id, title, openedAt, endsAt, closedAt, forgetAt, isLms }) => ({
      id,
      title,
      openedAt,
      endsAt,
      closedAt,
      forgetAt,
      ...(isLms && { isLms }),
      learners: classes.learners(id).length,
    })),
  )

  app.post('/api/class/open', ALLOW.owner, async (request, reply) => {
    const wanted = check(OPEN, request.body)
    await context.requireSeparateLabs(wanted.sharedUser ?? false)
    const record = classroom.open(wanted)
    const state = classState(classSources, record, visitorOf(request).person)
    const warnings = await context.warningsFor(state.seatLimit)
    const opened: OpenedClass = { ...state, ...(warnings.length > 0 && { warnings }) }
    return reply.code(201).send(opened)
  })

  app.get('/api/class', ALLOW.staff, (request): ClassState =>
    classState(classSources, classOf(context, request), visitorOf(request).person),
  )

  app.post('/api/class/change', ALLOW.instructor, (request) => {
    const { person } = visitorOf(request)
    classroom.change(classOf(context, request), check(CHANGE, request.body), person)
    return stateOf(context, request)
  })

  app.post('/api/class/close', ALLOW.instructor, async (request) => {
    check(EMPTY, request.body)
    classroom.close(classOf(context, request), visitorOf(request).person)
    return stateOf(context, request)
  })

  app.post('/api/class/messages', ALLOW.instructor, (request) => {
    const { text, minutes } = check(MESSAGE, request.body)
    classroom.message(classOf(context, request), text, minutes, visitorOf(request).person)
    return stateOf(context, request)
  })

  app.post('/api/class/invitations', ALLOW.instructor, (request) => {
    const { role, name } = check(INVITE, request.body)
    return { code: joining.invite(classOf(context, request).id, role, name) }
  })

  app.post('/api/class/seats/:seat/return', ALLOW.instructor, (request) => {
    check(EMPTY, request.body)
    const learner = learnerOf(context, request)
    const code = joining.renewCode(learner)
    // Whoever has this code can use the seat, so the log must say who has asked for it.
    const at = new Date().toISOString()
    const actor = signature(visitorOf(request).person)
    classes.log(learner.classId, { at, actor, what: 'made a return code', about: learner.name })
    return { code }
  })

  app.post('/api/class/seats/:seat/extend', ALLOW.instructor, (request) => {
    const { minutes } = check(EXTEND, request.body)
    classroom.extend(learnerOf(context, request), minutes, visitorOf(request).person)
    return stateOf(context, request)
  })

  app.post('/api/class/seats/:seat/help', ALLOW.staff, (request) => {
    const act = check(CLAIM, request.body).claim ? classroom.claim : classroom.unclaim
    act(learnerOf(context, request), visitorOf(request).person)
    return stateOf(context, request)
  })

  const ACTIONS = {
    helped: classroom.lowerFlag,
    watch: classroom.askToWatch,
    unwatch: classroom.stopWatching,
  } as const
  for (const [action, act] of Object.entries(ACTIONS))
    app.post(`/api/class/seats/:seat/${action}`, ALLOW.staff, (request) => {
      check(EMPTY, request.body)
      const { person } = visitorOf(request)
      const learner = learnerOf(context, request)
      act(learner, person)
      if (action === 'unwatch') context.sockets.endLost()
      return stateOf(context, request)
    })

  /** The state after a change, which the other pages of the class see at once. */
  function stateOf({ classSources: sources }: ServerContext, request: FastifyRequest): ClassState {
    feeds.push()
    return classState(sources, classOf(context, request), visitorOf(request).person)
  }
}

/** The class of the person who asks. The owner can name another one in the query. Throws `no-class`. */
export function classOf({ classes }: ServerContext, request: FastifyRequest): ClassRecord {
  const { person } = visitorOf(request)
  const { class: wanted } = check(QUERY, request.query, 'query')
  const isNamed = wanted !== undefined && person.role === 'owner'
  const record = isNamed ? classes.find(wanted) : classes.classFor(person)
  if (record) return record
  throw new HalabError('no-class', 'There is no class', {
    hint: 'Open one on the page /class/, or with `halab class open "TITLE"`.',
  })
}

/** The learner on the seat in the path. Throws `unknown-seat`. */
function learnerOf(context: ServerContext, request: FastifyRequest): Member {
  const seat = check(SEAT, (request.params as { readonly seat?: string }).seat, 'seat')
  const found = context.classes
    .learners(classOf(context, request).id)
    .find((member) => member.seat === seat)
  if (found) return found
  throw new HalabError('unknown-seat', `There is no learner on seat ${seat}`)
}
