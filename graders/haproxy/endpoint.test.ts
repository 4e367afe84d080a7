import { expect, it } from 'vitest'
import { createEvidenceLog } from '../../src/grading/history/evidence-log.fixture.ts'
import type { GraderContext } from '../../src/grading/index.ts'
import { whileSettling } from './endpoint.ts'

it('lets a rotation settle while clients come and go, but not while servers do', () => {
  const log = createEvidenceLog()
  const seen = (ms: number, up: boolean, connections: number) =>
    log.write(ms, { kind: 'balancer', balancer: 'lb-1', server: 'cp-1', up, connections })
  const context = {
    history: log.history,
    topology: { controlPlanes: 1 },
    now: () => log.history.lastMs,
  } as unknown as GraderContext
  log.ready(1000)
  seen(2000, true, 1)
  seen(9000, true, 2)
  expect(whileSettling(context, 'lb-1')).toBeNull()
  seen(10_000, false, 0)
  seen(11_000, true, 0)
  expect(whileSettling(context, 'lb-1')?.code).toBe('settling')
})
