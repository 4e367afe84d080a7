/** Routes that list labs and start them. */
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { labSummary, loadLab, loadLabs, requireEngine } from '../../grading/labs/load.ts'
import type { EngineListing, LabSummary, RunSummary } from '../../wire/lab.ts'
import type { LabListing, StartRequest } from '../../wire/server-api.ts'
import type { ServerContext } from '../context.ts'
import { isKept } from '../pool/plan.ts'
import { check, START } from '../input.ts'
import { SERVER_LIMITS } from '../limits.ts'
import { ALLOW } from '../people/access.ts'
import type { Person } from '../people/person.ts'
import { visitorOf } from '../people/visitors.ts'

export function labRoutes(
  app: FastifyInstance,
  { root, runs, pool, labOwners, sharing, classLabs, homework, closing }: ServerContext,
): void {
  /** Starts a lab for the owner, an instructor or a helper. They do not wait in the queue of the learners. */
  const startNow = async (wanted: StartRequest, person: Person): Promise<RunSummary> => {
    await classLabs.requireCpu({ lab: wanted.lab, engine: wanted.engine ?? 'namespaces' }, person)
    // Closing the server interrupts a start, as Ctrl-C does for `halab up`. Closing the page does not.
    const agent =
      (await classLabs.spare(wanted)) ??
      (await pool.claim(wanted)) ??
      (await runs.launch(wanted, closing))
    const run = await agent.get<RunSummary>('/v1/run')
    labOwners.give(run, person.id)
    return run
  }

  app.get('/api/labs', ALLOW.anyone, async (request): Promise<LabListing[]> => {
    const { labs, broken } = await loadLabs(root)
    const summaries = labs.map(({ spec }) => labSummary(spec))
    const sound = isLearner(request) ? summaries.map(withoutKind) : summaries
    const unusable = broken.map(({ id, code: _code, others: _others, ...where }) => ({
      id,
      title: id,
      module: '',
      minutes: 0,
      engines: [],
      tasks: [],
      broken: where,
    }))
    return [...sound, ...unusable]
  })

  /** What learners were told last. */
  let told: Told | undefined
  app.get('/api/engines', ALLOW.anyone, async (request) => {
    if (!isLearner(request)) return runs.engines()
    const nowMs = performance.now()
    if (!told || nowMs - told.atMs > SERVER_LIMITS.enginesMs)
      told = { atMs: nowMs, engines: runs.engines() }
    return (await told.engines).filter(({ name }) => name !== 'kind')
  })

  // Labs of the pool are hidden until they are claimed.
  app.get('/api/runs', ALLOW.anyone, async (request) => {
    const { person } = visitorOf(request)
    const { id, role } = person
    if (role !== 'owner') return homework.exams.shownTo(person, await sharing.runningOf(id))
    return (await runs.list()).filter((run) => !isKept(run) && labOwners.of(run) === id)
  })

  app.post('/api/runs', ALLOW.anyone, async (request, reply) => {
    const { person } = visitorOf(request)
    const wanted = check(START, request.body)
    // Checked before anything starts: an unknown or broken lab, or one for another engine, is refused with a hint.
    const { spec } = await loadLab(root, wanted.lab)
    requireEngine(spec, wanted.engine ?? 'namespaces')
    homework.exams.requireOpen(person, wanted.lab)
    const start = person.role === 'learner' ? classLabs.start : startNow
    return reply.code(202).send(sharing.withTeam(await start(wanted, person)))
  })
}

interface Told {
  readonly atMs: number
  readonly engines: Promise<readonly EngineListing[]>
}

const isLearner = (request: FastifyRequest): boolean => visitorOf(request).person.role === 'learner'

/** Learners of a class are not offered labs in containers. */
function withoutKind({ notOn: _notOn, ...lab }: LabSummary): LabSummary {
  return { ...lab, engines: lab.engines.filter((name) => name !== 'kind') }
}
