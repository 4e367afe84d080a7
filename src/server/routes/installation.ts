/** Routes that show what a lab still needs before it can start, and repeat a failed installation. */
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Installation } from '../../wire/installation.ts'
import type { ServerContext } from '../context.ts'
import { check, INSTALLATION, LAB } from '../input.ts'
import { NOTHING_MISSING } from '../installation/status.ts'
import { ALLOW } from '../people/access.ts'
import { param } from './runs.ts'

export function installationRoutes(app: FastifyInstance, { runs }: ServerContext): void {
  const labOf = (request: FastifyRequest, given: unknown, where?: string) => ({
    lab: param(request, 'id', LAB),
    ...check(INSTALLATION, given, where),
  })

  app.get('/api/labs/:id/installation', ALLOW.anyone, async (request): Promise<Installation> => {
    const lab = labOf(request, request.query, 'query')
    return (await runs.installer?.status(lab)) ?? NOTHING_MISSING
  })

  app.post('/api/labs/:id/installation', ALLOW.anyone, async (request): Promise<Installation> => {
    const lab = labOf(request, request.body)
    await runs.installer?.retry(lab)
    return (await runs.installer?.status(lab)) ?? NOTHING_MISSING
  })
}
