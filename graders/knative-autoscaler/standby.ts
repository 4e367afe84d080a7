/** Checks that `report` started from zero while the node of the leading autoscaler was lost. */
import { outcomeOf, recordedRequests } from '../../labs/shared/knative-shop/requests.ts'
import { AUTOSCALERS, SERVING, WORKERS } from '../../labs/shared/knative-shop/scene.ts'
import {
  type GraderContext,
  type History,
  type Interval,
  type Verdict,
  anyHolds,
  doesNotHold,
  fail,
  nodeFrozen,
  nodePower,
  pass,
  seconds,
  unplugged,
} from '../../src/grading/index.ts'
import { isReadyAt, startedFor } from '../knative-requests/held.ts'

/** When the node had no power, was unplugged or was frozen. */
export function lossesOf(history: History, node: string): readonly Interval[] {
  const off = doesNotHold(nodePower(history, node))
  return anyHolds(off, unplugged(history, node), nodeFrozen(history, node)).holding
}

export function standby({ history }: GraderContext): Verdict {
  const verdicts = WORKERS.flatMap((node) =>
    lossesOf(history, node).map((lost) => ({ node, lost })),
  )
    .sort((a, b) => a.lost.from - b.lost.from)
    .map(({ node, lost }) => attempt(history, node, lost))
  return (
    verdicts.find(({ status }) => status === 'pass') ??
    verdicts.at(-1) ??
    fail(
      'no-worker-lost',
      'No worker has been lost. Run a second autoscaler, then power off the leader’s worker.',
    )
  )
}

function attempt(history: History, node: string, lost: Interval): Verdict {
  const pods = history.pods(AUTOSCALERS)
  const isHere = (name: string) => pods.some((pod) => pod.name === name && pod.node === node)
  const holdings = history
    .leaseNames(SERVING)
    .filter((name) => name.startsWith('autoscaler-bucket-'))
    .flatMap((name) => history.leases(name, { namespace: SERVING }))
  const leader = holdings.find(
    ({ node: pod, acquiredMs, untilMs }) =>
      isHere(pod) && acquiredMs <= lost.from && lost.from < (untilMs ?? Infinity),
  )
  if (!leader)
    return fail(
      'not-the-leader',
      `The autoscaler leader was not on ${node}. Bring ${node} back, and power off the Lease holder’s worker.`,
    )
  if (!pods.some((pod) => pod.node !== node && isReadyAt(pod, lost.from)))
    return fail(
      'no-standby',
      `When ${node} was lost, no autoscaler was Ready on another node. Bring ${node} back, run one on each worker, and power off the leader’s worker again.`,
      leader.evidence,
    )

  const requests = recordedRequests(history).filter(({ to }) => lost.from < to && to < lost.to)
  const next = holdings.find(
    ({ node: pod, acquiredMs }) => !isHere(pod) && lost.from < acquiredMs && acquiredMs < lost.to,
  )
  // A Pod from before the takeover was started by the old leader, or by hand.
  const served = requests.find(
    (request) => (startedFor(history, request)?.firstSeenMs ?? 0) > (next?.acquiredMs ?? Infinity),
  )
  if (next && served)
    return pass(
      `${next.node} took over ${seconds(next.acquiredMs - lost.from)} s after ${node} was lost. A request that found report without a Pod got ${outcomeOf(served)}.`,
      [...next.evidence, ...served.evidence],
    )
  if (lost.to < Infinity)
    return fail(
      'came-back',
      `${node} was back before the standby had started a Pod for a request. Power off the leader’s worker again, and wait for the response.`,
    )
  const last = requests.at(-1)
  return fail(
    'not-served-yet',
    last
      ? `Your last request got ${outcomeOf(last)}, but not from a Pod that the standby had started. Try again when report has no Pod.`
      : `${node} is down, and no request for report has completed since. Send one, and wait for the response.`,
    last?.evidence,
  )
}
