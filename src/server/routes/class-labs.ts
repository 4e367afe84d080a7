/** Routes with which instructors start labs in advance, and inject faults into the labs of learners. */
import type { FastifyInstance } from 'fastify'
import { loadLab, requireSharedEngine } from '../../grading/labs/load.ts'
import type { ClassState } from '../../wire/class-api.ts'
import { CLASS_FAULT, LABS } from '../class/input.ts'
import { classState } from '../class/state.ts'
import type { ServerContext } from '../context.ts'
import { check } from '../input.ts'
import { ALLOW } from '../people/access.ts'
import { visitorOf } from '../people/visitors.ts'
import { classOf } from './class.ts'

export function classLabRoutes(app: FastifyInstance, context: ServerContext): void {
  const { root, classLabs, classSources, feeds } = context

  app.post('/api/class/labs', ALLOW.instructor, async (request): Promise<ClassState> => {
    const { lab, count } = check(LABS, request.body)
    const record = classOf(context, request)
    const { spec } = await loadLab(root, lab)
    requireSharedEngine(spec)
    await classLabs.order(record, lab, count ?? null)
    feeds.push()
    return classState(classSources, record, visitorOf(request).person)
  })

  app.post('/api/class/faults', ALLOW.instructor, (request) => {
    const fault = check(CLASS_FAULT, request.body)
    return classLabs.injectFault(classOf(context, request), fault, visitorOf(request).person)
  })
}
