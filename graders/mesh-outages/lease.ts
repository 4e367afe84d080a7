/** Checks on the policy controller's Lease: which Pod holds it, and that its move goes unnoticed by the shop's users. */
import {
  type FaultSpan,
  type GraderContext,
  type History,
  type Holding,
  type Verdict,
  fail,
  faultSpans,
  judgeAnswer,
  leaseHolders,
  pass,
  podNamed,
  seconds,
  unobservable,
} from '../../src/grading/index.ts'
import { NAMESPACE } from '../linkerd/control-plane.ts'
import { bestOf, servingAt, unlessServed } from './mesh.ts'

const LEASE = 'policy-controller-write'
/** A takeover may come a second after the loss, which is too early to say that users noticed nothing. */
const WATCH_MS = 10_000

export function leaseHolder(context: GraderContext): Promise<Verdict> {
  const { history } = context
  return judgeAnswer(context, 'lease-holder', podNamed(history, NAMESPACE), ({ said, ms }) => {
    const holding = holdingAt(history, ms)
    if (holding?.identity === said.name)
      return pass(`When you answered, ${said.name} held the Lease.`, holding.evidence)
    return (
      unobservable(context, ['leases']) ??
      fail('not-the-holder', 'When you answered, that Pod did not hold the Lease. Read it again.')
    )
  })
}

export function holderLost({ history }: GraderContext): Verdict {
  return (
    bestOf(faultSpans(history, 'power-off').map((loss) => judgeLoss(history, loss))) ??
    fail('nothing-lost', 'No node has lost power. Power off the Lease holder’s worker.')
  )
}

function judgeLoss(history: History, loss: FaultSpan): Verdict {
  const { node, from, evidence } = loss
  const held = holdingAt(history, from)
  const [holder] = held ? history.pods({ namespace: NAMESPACE, name: held.identity }) : []
  if (!held || holder?.node !== node || (holder.deletedMs ?? Infinity) < from) {
    return fail(
      'wrong-node',
      `The Lease holder was not on ${node}. Power ${node} on, and wait for its Pods. Then power off the holder’s worker.`,
      evidence,
    )
  }
  if (servingAt(history, 'destination', from).length === 0) {
    return fail(
      'no-standby',
      `The only ready destination Pod was on ${node}, so there was no standby to take over the Lease. Power ${node} on, and add a replica first.`,
      evidence,
    )
  }
  const next = history
    .leases(LEASE, { namespace: NAMESPACE })
    .find(({ acquiredMs }) => acquiredMs > from && acquiredMs < loss.to)
  if (!next) {
    return fail(
      'no-takeover',
      `No other Pod has taken the Lease from ${held.identity} while ${node} was off. Keep the holder’s worker off for 30 s.`,
      evidence,
    )
  }
  const window = { from, to: Math.max(next.acquiredMs, from + WATCH_MS) }
  return (
    unlessServed(history, window, `after ${node} lost power`) ??
    pass(
      `${next.identity} took the Lease ${seconds(next.acquiredMs - from)} s after ${node} lost power, and ${seconds(next.acquiredMs - held.lastRenewedMs)} s after the last renewal. No shop request failed.`,
      [...evidence, ...next.evidence],
    )
  )
}

function holdingAt(history: History, ms: number): Holding | null {
  return leaseHolders(history, NAMESPACE, LEASE, ms)[0]?.holding ?? null
}
