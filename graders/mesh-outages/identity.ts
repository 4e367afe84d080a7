/** Checks that a new Pod waited for identity, while the Pods that were already running served the shop's users. */
import {
  type GraderContext,
  type History,
  type Interval,
  type PodLife,
  type Verdict,
  fail,
  pass,
  seconds,
} from '../../src/grading/index.ts'
import { answeredUntil, bestOf, covers, isMeshed, outagesOf, unlessServed } from './mesh.ts'

const WAIT_MS = 10_000

export function identityDown({ history }: GraderContext): Verdict {
  return (
    bestOf(outagesOf(history, 'identity').map((outage) => judgeOutage(history, outage))) ??
    fail('never-down', 'identity has had a ready Pod the whole time. Stop it, and keep it down.')
  )
}

function judgeOutage(history: History, outage: Interval): Verdict {
  const created = history
    .pods()
    .filter((pod) => isMeshed(pod) && pod.namespace !== 'linkerd')
    .filter(({ firstSeenMs }) => covers(outage, firstSeenMs))
  return (
    bestOf(created.map((pod) => judgePod(history, pod, outage))) ??
    fail(
      'no-new-pod',
      'No meshed Pod was created while identity was down. Create one in the shop namespace while identity is down.',
    )
  )
}

function judgePod(history: History, pod: PodLife, outage: Interval): Verdict {
  const { name, firstSeenMs, firstReadyMs, deletingMs, evidence } = pod
  const waitEnd = Math.min(outage.to, firstReadyMs ?? Infinity, deletingMs ?? Infinity)
  if (waitEnd - firstSeenMs < WAIT_MS) {
    return fail(
      'too-short',
      `${name} waited for only ${seconds(waitEnd - firstSeenMs)} s. Wait until the identity Pod is gone, create another Pod, and leave both as they are for 10 s.`,
      evidence,
    )
  }
  const waitedUntil = Math.min(waitEnd, answeredUntil(history))
  const window = { from: firstSeenMs, to: Math.max(firstSeenMs + WAIT_MS, waitedUntil) }
  const unserved = unlessServed(history, window, `while ${name} waited for identity`)
  if (unserved) return unserved
  // A Pod that never becomes ready may have waited for something else.
  if (firstReadyMs === null) {
    return fail(
      'still-waits',
      `${name} has not started, and every shop request has succeeded. Start identity again, and wait until that Pod is ready.`,
      evidence,
    )
  }
  return pass(
    `${name} took ${seconds(firstReadyMs - firstSeenMs)} s to become ready. No shop request failed while it waited for identity.`,
    evidence,
  )
}
