/** Routes for assignments, and the guard of the files that would give an exam away. */
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { CoursePages } from '../../course/own/index.ts'
import { HalabError } from '../../lib/errors.ts'
import type { AssignmentListing, FollowedAssignment } from '../../wire/homework-api.ts'
import { ASSIGN, ASSIGNMENT_ID, EXTENSION, REASSIGN, WORK } from '../class/homework/input.ts'
import { ledgerIn } from '../class/homework/rules.ts'
import { findSpoilers } from '../class/homework/spoilers.ts'
import { followed, listingOf } from '../class/homework/views.ts'
import type { Member } from '../class/records.ts'
import type { ServerContext } from '../context.ts'
import { check, EMPTY } from '../input.ts'
import { ALLOW } from '../people/access.ts'
import { visitorOf } from '../people/visitors.ts'
import { readCourse } from '../pool/course.ts'
import { classOf } from './class.ts'

const idIn = (request: FastifyRequest): number =>
  check(ASSIGNMENT_ID, (request.params as { readonly id?: string }).id, 'assignment')

/** Where the site's files come from. */
interface Site {
  readonly dist: string
  readonly pages: CoursePages | undefined
}

export function homeworkRoutes(app: FastifyInstance, context: ServerContext, site: Site): void {
  learnerRoutes(app, context)
  staffRoutes(app, context)
  guardSpoilers(app, context, site)
}

function learnerRoutes(app: FastifyInstance, { classes, homework }: ServerContext): void {
  /** On a learner's own machine, the person with the seat is the owner, who is no member of a class there. */
  const learnerOf = (request: FastifyRequest): Member => {
    const member = classes.member(visitorOf(request).person.id)
    if (member) return member
    throw new HalabError(
      'not-on-own-machine',
      'Assignments are solved on the server of your class',
      {
        hint: 'Open the address of the class in your browser, and enter your return code there.',
      },
    )
  }

  app.get('/api/seat/assignments', ALLOW.seat, (request) => homework.seatOf(learnerOf(request)))

  app.post('/api/seat/assignments/:id/hand-in', ALLOW.seat, async (request) => {
    const learner = learnerOf(request)
    await homework.handIn(learner, idIn(request), check(WORK, request.body).lab)
    return homework.seatOf(learner)
  })

  app.post('/api/seat/assignments/:id/start', ALLOW.seat, async (request, reply) => {
    const { lab } = check(WORK, request.body)
    return reply.code(202).send(await homework.start(learnerOf(request), idIn(request), lab))
  })
}

function staffRoutes(app: FastifyInstance, context: ServerContext): void {
  const { classes, homework } = context
  const { book, assigning } = homework
  const shown = (classId: string, id: number): FollowedAssignment =>
    followed(ledgerIn(book.of(classId), id), classes.learners(classId), homework.now())

  app.get('/api/class/assignments', ALLOW.staff, (request): AssignmentListing[] => {
    const { id } = classOf(context, request)
    return book.of(id).map((ledger) => listingOf(ledger, classes.learners(id)))
  })

  app.get('/api/class/assignments/:id', ALLOW.staff, (request) =>
    shown(classOf(context, request).id, idIn(request)),
  )

  app.post('/api/class/assignments', ALLOW.instructor, async (request, reply) => {
    const record = classOf(context, request)
    const id = await assigning.create(
      record,
      check(ASSIGN, request.body),
      visitorOf(request).person,
    )
    return reply.code(201).send(shown(record.id, id))
  })

  app.post('/api/class/assignments/:id/change', ALLOW.instructor, async (request) => {
    const record = classOf(context, request)
    const change = check(REASSIGN, request.body)
    return shown(
      record.id,
      await assigning.change(record, idIn(request), change, visitorOf(request).person),
    )
  })

  app.post('/api/class/assignments/:id/extend', ALLOW.instructor, (request) => {
    const { id } = classOf(context, request)
    const { seat, ...extension } = check(EXTENSION, request.body)
    const learner = classes.learners(id).find((member) => member.seat === seat)
    if (!learner) throw new HalabError('unknown-seat', `There is no learner on seat ${seat}`)
    assigning.extend(learner, idIn(request), extension, visitorOf(request).person)
    return shown(id, idIn(request))
  })

  app.post('/api/class/assignments/:id/remove', ALLOW.instructor, (request) => {
    check(EMPTY, request.body)
    return assigning.remove(classOf(context, request), idIn(request), visitorOf(request).person)
  })
}

/** Files need no session, so during an exam they are also refused without one: a private window would get them. */
function guardSpoilers(app: FastifyInstance, context: ServerContext, { dist, pages }: Site): void {
  const { homework, visitors, classSources } = context
  const spoilerAt = findSpoilers(dist, classSources.course, () => readCourse(dist, pages))
  app.addHook('onRequest', async (request, reply) => {
    const spoilers = request.routeOptions.url === '/*' ? await spoilerAt(request.url) : []
    const closed = () => homework.exams.closedTo(visitors.find(request)?.person ?? null)
    const spoiler = spoilers.find(({ lab }) => closed().includes(lab))
    if (!spoiler) return undefined
    reply.header('cache-control', 'no-store')
    if (spoiler.kind === 'lesson') return reply.redirect('/assignments/?closed')
    throw new HalabError('in-exam', 'This recording is hidden until the end of an exam')
  })
}
