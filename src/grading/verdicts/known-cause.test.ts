import { describe, expect, it } from 'vitest'
import { notObserved } from '../checks/temporal.ts'
import { createEvidenceLog } from '../history/evidence-log.fixture.ts'
import { withKnownCause } from './known-cause.ts'
import { fail } from './verdict.ts'

const BLIND = notObserved({ from: 10_000, to: Infinity })

function labWithoutFirstServer(): ReturnType<typeof createEvidenceLog> {
  const log = createEvidenceLog()
  log.start(1000, 'cp-1/kube-apiserver', 10)
  log.start(1100, 'cp-2/kube-apiserver', 20)
  log.ready(8000)
  log.exit(9000, 'cp-1/kube-apiserver', 10, { signal: 'SIGKILL' })
  return log
}

describe('a task that cannot be observed', () => {
  it('names the gap while an API server runs', () => {
    expect(withKnownCause(BLIND, labWithoutFirstServer().history)).toBe(BLIND)
  })

  it('names the API servers from the exit of the last one until one starts', () => {
    const log = labWithoutFirstServer()
    log.exit(10_000, 'cp-2/kube-apiserver', 20, { signal: 'SIGKILL' })
    expect(withKnownCause(BLIND, log.history)).toMatchObject({
      status: 'error',
      code: 'not-observed',
      message: expect.stringContaining('No API server is running'),
    })
    const failed = fail('both-lost', 'Both members are off.')
    expect(withKnownCause(failed, log.history)).toBe(failed)
    log.start(12_000, 'cp-1/kube-apiserver', 11)
    expect(withKnownCause(BLIND, log.history)).toBe(BLIND)
  })
})
