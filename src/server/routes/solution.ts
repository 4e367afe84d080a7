/** Routes for the solution of a lab. It is available once the lab is passed, or on request, which is recorded. */
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { join } from 'node:path'
import { HalabError } from '../../lib/errors.ts'
import { loadLab } from '../../grading/labs/load.ts'
import { readTextFile } from '../../lib/text-file.ts'
import type { LabSolution } from '../../wire/server-api.ts'
import type { ServerContext } from '../context.ts'
import { check, EMPTY, LAB } from '../input.ts'
import { ALLOW } from '../people/access.ts'
import { visitorOf } from '../people/visitors.ts'
import { param } from './runs.ts'

export function solutionRoutes(
  app: FastifyInstance,
  { root, progressOf, homework }: ServerContext,
): void {
  const read = async (request: FastifyRequest): Promise<LabSolution> => {
    const lab = param(request, 'id', LAB)
    homework.exams.requireOpen(visitorOf(request).person, lab)
    const { folder } = await loadLab(root, lab)
    try {
      return { lab, script: await readTextFile(join(folder, 'solution.sh')) }
    } catch (cause) {
      throw new HalabError('unknown-solution', `There is no solution for the lab ${lab}`, {
        hint: `Solutions are in labs/LAB/solution.sh.`,
        cause,
      })
    }
  }

  app.get('/api/labs/:id/solution', ALLOW.anyone, async (request) => {
    const solution = await read(request)
    const progress = progressOf(visitorOf(request).person.id)
    if (progress.maySeeSolution(solution.lab)) return solution
    throw new HalabError('solution-hidden', 'The solution is shown once you have passed the lab', {
      hint: 'To see it earlier, use “Show the solution” below the lab’s tasks. Your progress will show that you have seen it.',
    })
  })

  app.post('/api/labs/:id/solution', ALLOW.anyone, async (request) => {
    check(EMPTY, request.body)
    const solution = await read(request)
    progressOf(visitorOf(request).person.id).solution(solution.lab)
    return solution
  })
}
