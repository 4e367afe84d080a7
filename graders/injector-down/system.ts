/** Checks that Pods still start without the injector if its webhook does not cover their namespace. */
import {
  type GraderContext,
  type Verdict,
  unobservable,
  fail,
  pass,
  seconds,
} from '../../src/grading/index.ts'
import { admittedAt } from './injector-back.ts'

/** Matches the kinds of owners that a learner may have created to start a Pod. */
const MADE = /^(ReplicaSet|StatefulSet|DaemonSet|Job)\//

export function systemGoesOn(context: GraderContext): Verdict {
  const { history } = context
  const ready = history.readyMs ?? Infinity
  const pods = history.pods({ namespace: 'kube-system', since: 'boot' })
  const before = new Set(
    pods.filter(({ firstSeenMs }) => firstSeenMs <= ready).map(({ owner }) => makerOf(owner)),
  )
  // Pods that the learner created. The others belong to a node, or to workloads that the lab came with.
  const own = pods
    .filter(({ firstSeenMs }) => firstSeenMs > ready)
    .filter(({ owner }) => owner === null || (MADE.test(owner) && !before.has(makerOf(owner))))
  // The ReplicaSet of web may wait for minutes before it tries again, so a dry run can show the repair earlier.
  const backMs = Math.min(
    admittedAt(context),
    ...history
      .pods({ namespace: 'shop' })
      .filter(({ firstSeenMs }) => firstSeenMs > ready)
      .map(({ firstSeenMs }) => firstSeenMs),
  )
  const meanwhile = own.filter(({ firstSeenMs }) => firstSeenMs < backMs)
  const started = meanwhile.find(({ firstReadyMs }) => firstReadyMs !== null)
  if (started) {
    return pass(
      `${started.name} was created in kube-system while no Pod could start in the shop namespace, and was ready ${seconds((started.firstReadyMs ?? 0) - started.firstSeenMs)} s later.`,
      started.evidence,
    )
  }
  const blind = unobservable(context, ['pods'])
  if (blind) return blind
  const [waiting] = meanwhile
  if (waiting)
    return fail(
      'not-ready-yet',
      `${waiting.name} was created, but is not ready yet. Wait.`,
      waiting.evidence,
    )
  return backMs < Infinity
    ? fail(
        'injector-was-back',
        'The shop namespace accepted Pods again before you started one in kube-system. Run lab reset to break the injector again.',
      )
    : fail(
        'no-pod-there',
        'No new Pod has been started in kube-system since the lab became ready. Start one yourself. A Pod that only replaces one of the lab’s own Pods does not count.',
      )
}

/**
 * Names the owner of a Pod, without the hash at the end of a ReplicaSet. So all ReplicaSets of a Deployment count as
 * one owner.
 */
function makerOf(owner: string | null): string | null {
  return owner?.replace(/^(ReplicaSet\/.+)-[^-]+$/, '$1') ?? null
}
