/** Compares the learner's requests for `report` with its Pods, because root on cp-1 can write to the gateway's log. */
import { QUICK_MS } from '../../labs/shared/knative-shop/limits.ts'
import type { Request } from '../../labs/shared/knative-shop/requests.ts'
import { REPORT_PODS } from '../../labs/shared/knative-shop/scene.ts'
import type { History, PodLife } from '../../src/grading/index.ts'

const ACTIVATOR_PROCESS = /^pod\/knative-serving\/activator-[^/]+\/activator$/

export function activatorExits(history: History): { ms: number; evidence: readonly number[] }[] {
  return history
    .processes()
    .flatMap(({ component, exitMs: ms, evidence }) =>
      ACTIVATOR_PROCESS.test(component) && ms !== null ? [{ ms, evidence }] : [],
    )
}

export const isReadyAt = ({ readySpans }: PodLife, ms: number): boolean =>
  readySpans.some(({ from, to }) => from <= ms && ms < to)

/**
 * Whether the request had to wait because `report` had no ready Pod. A 502 counts however soon it came, because it means
 * that an activator had accepted the connection. If none accepts it, the gateway answers 503.
 */
export function wasHeld(history: History, { from, to, status }: Request): boolean {
  const wasAccepted = status === 502 || to - from >= QUICK_MS
  return wasAccepted && !history.pods(REPORT_PODS).some((pod) => isReadyAt(pod, from))
}

/** The Pod of `report` that answered a held request; undefined for all other requests. */
export function startedFor(history: History, request: Request): PodLife | undefined {
  if (request.status !== 200 || !wasHeld(history, request)) return undefined
  return history
    .pods(REPORT_PODS)
    .find(({ name, firstSeenMs }) => name === request.pod && firstSeenMs < request.to)
}
