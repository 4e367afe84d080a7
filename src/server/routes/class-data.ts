/** Routes for the data of a class: its roster, its results, its move to another machine, and its deletion. */
import type { FastifyInstance, FastifyReply } from 'fastify'
import { z } from 'zod'
import type { ClassState, RosterPreview } from '../../wire/class-api.ts'
import type { Gradebook } from '../../wire/gradebook.ts'
import { classSheet } from '../class/gradebook/class-sheet.ts'
import { gradebookOf } from '../class/gradebook/index.ts'
import { GRADEBOOK } from '../class/gradebook/request.ts'
import { ROSTER } from '../class/input.ts'
import { CLASS_LIMITS } from '../class/limits.ts'
import { takeRoster } from '../class/roster/save.ts'
import { classState } from '../class/state.ts'
import { resultsCsv } from '../class/transfer-csv.ts'
import { classFile, parseClassFile } from '../class/transfer-file.ts'
import { importClass } from '../class/transfer-import.ts'
import type { ServerContext } from '../context.ts'
import { check, EMPTY, ID } from '../input.ts'
import { ALLOW } from '../people/access.ts'
import { visitorOf } from '../people/visitors.ts'
import { classOf } from './class.ts'
import { logRequest } from './class-log.ts'

const FORMAT = z.object({
  format: z.enum(['json', 'csv']).default('json'),
  labs: z.enum(['all', 'used']).default('all'),
})
const NAMED = z.object({ class: z.string('has to name the class').pipe(ID) })
/** In base64, four letters stand for three bytes. The rest of the request is small. */
const ROSTER_BODY_BYTES = Math.ceil((CLASS_LIMITS.rosterBytes * 4) / 3) + 4096

export function classDataRoutes(app: FastifyInstance, context: ServerContext): void {
  const { classes, classSources, feeds, forgetting, cookie } = context

  const rosterOptions = { ...ALLOW.instructor, bodyLimit: ROSTER_BODY_BYTES }
  app.post('/api/class/roster', rosterOptions, async (request): Promise<RosterPreview> => {
    const preview = await takeRoster(
      classes,
      classOf(context, request).id,
      check(ROSTER, request.body),
    )
    if (!preview.saved) return preview
    logRequest(context, request, classOf(context, request).id, 'saved a roster')
    feeds.push()
    return preview
  })

  app.get('/api/class/export', ALLOW.instructor, async (request, reply) => {
    const { format, labs } = check(FORMAT, request.query, 'query')
    if (format === 'csv') await classSources.readLabs()
    const record = classOf(context, request)
    logRequest(
      context,
      request,
      record.id,
      `exported the ${format === 'csv' ? 'results' : 'class'}`,
    )
    if (format === 'csv')
      return download(reply, 'results.csv', 'text/csv').send(resultsCsv(classSources, record, labs))
    const debriefing = await context.debriefing.exported(record.id)
    const file = { ...classFile(classSources, record, new Date()), debriefing }
    return download(reply, 'class.json', 'application/json').send(
      `${JSON.stringify(file, null, 2)}\n`,
    )
  })

  app.post('/api/class/gradebook', ALLOW.instructor, (request): Gradebook => {
    const record = classOf(context, request)
    const book = gradebookOf(classSheet(classSources, record), check(GRADEBOOK, request.body))
    logRequest(context, request, record.id, 'read the gradebook')
    return book
  })

  const importOptions = { ...ALLOW.owner, bodyLimit: CLASS_LIMITS.classFileBytes }
  app.post('/api/class/import', importOptions, (request, reply): ClassState => {
    const file = parseClassFile(request.body)
    const record = importClass(classes, file, Date.now())
    context.homework.book.restore(record.id, file.assignments ?? [])
    feeds.push()
    reply.code(201)
    return classState(classSources, record, visitorOf(request).person)
  })

  app.post('/api/class/forget', ALLOW.instructor, async (request, reply) => {
    check(EMPTY, request.body)
    const { person } = visitorOf(request)
    // The owner has to name the class. When two people press the button, “the newest class” is another one for the
    // second of them.
    const isOwner = person.role === 'owner'
    await forgetting.forgetClass(
      isOwner ? check(NAMED, request.query, 'query').class : classOf(context, request).id,
    )
    if (!isOwner) reply.header('set-cookie', cookie.clear())
    return reply.code(204).send()
  })
}

/** A file that the browser saves, with today's date in its name. */
export function download(reply: FastifyReply, name: string, type: string): FastifyReply {
  const today = new Date().toISOString().slice(0, 10)
  return reply
    .header('content-disposition', `attachment; filename="halab-${today}-${name}"`)
    .type(`${type}; charset=utf-8`)
}
