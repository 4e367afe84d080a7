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

const FORMAT = z.object({ format: z.enum(['json', 'csv']).default('json') })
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
    if (preview.saved) feeds.push()
    return preview
  })

  app.get('/api/class/export', ALLOW.instructor, (request, reply) => {
    const record = classOf(context, request)
    if (check(FORMAT, request.query, 'query').format === 'csv')
      return download(reply, 'results.csv', 'text/csv').send(resultsCsv(classSources, record))
    const file = classFile(classSources, record, new Date())
    return download(reply, 'class.json', 'application/json').send(
      `${JSON.stringify(file, null, 2)}\n`,
    )
  })

  app.post('/api/class/gradebook', ALLOW.instructor, (request): Gradebook => {
    const sheet = classSheet(classSources, classOf(context, request))
    return gradebookOf(sheet, check(GRADEBOOK, request.body))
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
    await forgetting.forgetClass(person.classId ?? check(NAMED, request.query, 'query').class)
    if (person.role !== 'owner') reply.header('set-cookie', cookie.clear())
    return reply.code(204).send()
  })
}

/** A file that the browser saves, with today's date in its name. */
function download(reply: FastifyReply, name: string, type: string): FastifyReply {
  const today = new Date().toISOString().slice(0, 10)
  return reply
    .header('content-disposition', `attachment; filename="halab-${today}-${name}"`)
    .type(`${type}; charset=utf-8`)
}
