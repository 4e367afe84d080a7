/** Routes for the debriefing of a class, and for its table of learners by tasks. */
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { z } from 'zod'
import { offerRun, ownRuns } from '../class/debriefing/offers.ts'
import { PREDICTION } from '../class/debriefing/predictions.ts'
import { classDebriefing } from '../class/debriefing/projected.ts'
import { tasksCsv, taskTable } from '../class/debriefing/task-table.ts'
import type { ServerContext } from '../context.ts'
import { check, ID, LAB, LESSON, RUN } from '../input.ts'
import { ALLOW } from '../people/access.ts'
import { visitorOf } from '../people/visitors.ts'
import { classOf } from './class.ts'
import { download } from './class-data.ts'

const OF_LAB = z.object({ lab: LAB })
const TALLY = z.object({ lesson: LESSON, prediction: ID })
const TABLE = z.object({ lab: LAB.optional(), format: z.enum(['json', 'csv']).default('json') })
const OFFER = z.strictObject({ run: RUN, startedAt: z.iso.datetime(), isOffered: z.boolean() })

export function debriefingRoutes(app: FastifyInstance, context: ServerContext): void {
  const { debriefing, ownSeat } = context

  app.get('/api/class/debriefing', ALLOW.staff, (request) => {
    const { lab } = check(OF_LAB.partial(), request.query, 'query')
    return classDebriefing(debriefing, classOf(context, request), lab)
  })

  app.get('/api/class/debriefing/tally', ALLOW.staff, (request) =>
    debriefing.tally(classOf(context, request).id, check(TALLY, request.query, 'query')),
  )

  app.get('/api/class/tasks', ALLOW.instructor, async (request, reply) => {
    const { lab, format } = check(TABLE, request.query, 'query')
    const table = await taskTable(debriefing, classOf(context, request).id, lab)
    if (format === 'json') return table
    return download(reply, 'tasks.csv', 'text/csv').send(tasksCsv(table))
  })

  // On a learner's own machine, the same pages ask. What happens there is left out of the debriefing.
  const learnerOf = (request: FastifyRequest) => ({
    id: visitorOf(request).person.id,
    classId: classOf(context, request).id,
  })

  app.get('/api/seat/offers', ALLOW.seat, async (request) => {
    const { lab } = check(OF_LAB, request.query, 'query')
    return ownSeat ? [] : ownRuns(debriefing, learnerOf(request), lab)
  })

  app.put('/api/seat/offers', ALLOW.seat, (request) =>
    offerRun(debriefing, learnerOf(request), check(OFFER, request.body)),
  )

  app.put('/api/seat/predictions', ALLOW.seat, (request, reply) => {
    const prediction = check(PREDICTION, request.body)
    if (!ownSeat) debriefing.predict(visitorOf(request).person.id, prediction)
    return reply.code(204).send()
  })
}
