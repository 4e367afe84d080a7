/** Routes for one running lab. Only listed paths with a valid body reach the lab's agent. */
import { Readable } from 'node:stream'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { z } from 'zod'
import { evidenceText } from '../../evidence/recording/archives.ts'
import { HalabError } from '../../lib/errors.ts'
import type { TerminalSummary } from '../../wire/agent-api.ts'
import type { AgentClient } from '../../wire/agent-client.ts'
import type { EvidenceKind } from '../../wire/evidence.ts'
import type { RunSummary } from '../../wire/lab.ts'
import type { Results, TaskResult } from '../../wire/results.ts'
import { fromSeat } from '../../wire/seats.ts'
import type { ShownRun } from '../../wire/server-api.ts'
import type { ServerContext } from '../context.ts'
import { ALLOW } from '../people/access.ts'
import { reachIn, visitorOf } from '../people/visitors.ts'
import {
  ANSWER,
  check,
  CHECK,
  EMPTY,
  EVIDENCE_QUERY,
  FAULT,
  ID,
  RESET,
  RUN,
  TERMINAL,
} from '../input.ts'

const ACTIONS = ['pause', 'resume', 'reset', 'end', 'stop'] as const

/** These continue a paused lab. That needs CPU, and for a learner a class that has not ended. */
const CONTINUES: ReadonlySet<string> = new Set(['resume', 'reset'])

export function runRoutes(app: FastifyInstance, context: ServerContext): void {
  const { runs, sockets, progressOf, classLabs, sharing, homework, warn } = context
  const agentOf = async (request: FastifyRequest): Promise<AgentClient> => {
    const seat = reachIn(request).seat()
    return fromSeat(await runs.connect(param(request, 'name', RUN), 'page'), seat)
  }
  const keep = (work: () => void) => {
    try {
      work()
    } catch (error) {
      warn(error, 'progress not kept')
    }
  }

  app.get('/api/runs/:name', ALLOW['lab-viewer'], async (request): Promise<ShownRun> => {
    const own = await (await agentOf(request)).get<RunSummary>('/v1/run')
    const run = reachIn(request).isShared() ? sharing.withTeam(own) : own
    const { person, labOwner = person.id } = visitorOf(request)
    const owner = labOwner === person.id ? undefined : context.classes.member(labOwner)
    const classTitle = (owner && context.classes.find(owner.classId)?.title) ?? ''
    // This also replaces whatever a learner's own machine has sent in this field.
    return { ...run, shownBy: owner && { name: owner.name, seat: owner.seat, classTitle } }
  })
  app.get('/api/runs/:name/results', ALLOW['lab-viewer'], async (request) =>
    (await agentOf(request)).get('/v1/results'),
  )
  app.get('/api/runs/:name/terminals', ALLOW['lab-viewer'], async (request) =>
    reachIn(request).terminals(await (await agentOf(request)).get('/v1/terminals')),
  )

  app.get('/api/runs/:name/evidence', ALLOW['lab-viewer'], async (request, reply) => {
    const { kind, from, last, follow } = check(EVIDENCE_QUERY, request.query, 'query')
    const { person, session } = visitorOf(request)
    const isAllowed = () => reachIn(request).may('lab-viewer')
    // Before anything is awaited: the learner may end the watching in the meantime.
    const over = sockets.follow(reply.raw, { session: session.id, person: person.id, isAllowed })
    const agent = await agentOf(request)
    const lines = agent.evidence({
      ...(kind !== undefined && { kind: kind as EvidenceKind }),
      ...(from !== undefined && { from }),
      ...(last !== undefined && { last }),
      ...(follow !== undefined && { follow: true }),
      signal: over,
    })
    return reply.type('application/x-ndjson').send(Readable.from(evidenceText(until(over, lines))))
  })

  for (const action of ACTIONS)
    app.post(`/api/runs/:name/${action}`, ALLOW['lab-owner'], async (request) => {
      const { newSeed } = check(action === 'reset' ? RESET : EMPTY, request.body) ?? {}
      const name = param(request, 'name', RUN)
      if (newSeed && visitorOf(request).person.role === 'learner')
        throw new HalabError('seed-not-offered', 'In a class, a lab keeps its seed', {
          hint: 'Reset the lab without a new seed.',
        })
      if (action === 'end' && (await homework.endAttempt(visitorOf(request).person, name)))
        return { name, state: 'ended' }
      if (CONTINUES.has(action)) {
        const { person } = visitorOf(request)
        classLabs.requireTime(person)
        await classLabs.admit(name, person)
      }
      return (await agentOf(request)).post(`/v1/${action}`, newSeed ? { newSeed } : {})
    })

  app.post('/api/runs/:name/terminals', ALLOW['lab-owner'], async (request) => {
    const body = check(TERMINAL, request.body)
    return (await agentOf(request)).post('/v1/terminals', body)
  })

  app.post('/api/runs/:name/terminals/:terminal/close', ALLOW['lab-owner'], async (request) => {
    check(EMPTY, request.body)
    const terminal = param(request, 'terminal', ID)
    const reach = reachIn(request)
    if (!reach.hasTerminal(terminal))
      throw new HalabError('unknown-terminal', `You have no terminal ${terminal}`)
    const agent = await agentOf(request)
    return reach.terminals(await agent.post<TerminalSummary[]>(`/v1/terminals/${terminal}/close`))
  })

  app.post('/api/runs/:name/faults', ALLOW['lab-owner'], async (request) => {
    const body = check(FAULT, request.body)
    return (await agentOf(request)).post('/v1/faults', { ...body, by: 'learner' })
  })

  app.post('/api/runs/:name/check', ALLOW['lab-owner'], async (request) => {
    const body = check(CHECK, request.body ?? {})
    const results = await (await agentOf(request)).post<Results>('/v1/check', body)
    const failed = results.tasks
      .filter(({ id, status }) => status === 'fail' && (body.tasks?.includes(id) ?? true))
      .map(({ id }) => id)
    keep(() => progressOf(visitorOf(request).person.id).check(results, failed))
    return results
  })

  app.post('/api/runs/:name/tasks/:task/hint', ALLOW['lab-owner'], async (request) => {
    check(EMPTY, request.body)
    const task = param(request, 'task', ID)
    return (await agentOf(request)).post(`/v1/tasks/${task}/hint`)
  })

  app.post('/api/runs/:name/tasks/:task/answer', ALLOW['lab-owner'], async (request) => {
    const body = check(ANSWER, request.body)
    const task = param(request, 'task', ID)
    const agent = await agentOf(request)
    const result = await agent.post<TaskResult>(`/v1/tasks/${task}/answer`, body)
    if (result.withheld) return result
    const { lab } = await agent.get<RunSummary>('/v1/run')
    const { status } = result.later ?? result
    keep(() =>
      progressOf(visitorOf(request).person.id).answer(lab, body.value, { id: result.id, status }),
    )
    return result
  })
}

/** Passes lines on until the signal aborts, even if more of them have already arrived. */
async function* until<T>(over: AbortSignal, lines: AsyncIterable<T>): AsyncIterable<T> {
  if (over.aborted) return
  for await (const line of lines) {
    if (over.aborted) return
    yield line
  }
}

export function param(request: FastifyRequest, name: string, schema: z.ZodType<string>): string {
  return check(schema, (request.params as Readonly<Record<string, unknown>>)[name], name)
}
