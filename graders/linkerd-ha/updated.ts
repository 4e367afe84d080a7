/** Checks that the injector was updated on three nodes, each of which already ran one of its Pods. */
import {
  type GraderContext,
  type History,
  type Interval,
  type PodLife,
  type Verdict,
  allHold,
  unobservable,
  counted,
  during,
  fail,
  judge,
  pass,
  podsReady,
  rolledOut,
  seconds,
} from '../../src/grading/index.ts'
import { INJECTOR, INJECTORS, NAMESPACE } from '../linkerd/control-plane.ts'

/** Number of ready Pods, each on its own node, before and after the update. */
const REPLICAS = 3

/** All Pods that were created from one template. */
interface Generation {
  readonly owner: string
  readonly pods: readonly PodLife[]
  /** Periods in which the Deployment had exactly these Pods, and all of them were ready. */
  readonly full: readonly Interval[]
  readonly evidence: readonly number[]
}

/**
 * Passes if three Pods of one template were ready on three nodes, and later three Pods of another template. At least
 * one Pod must have been ready all the time in between.
 */
export function updated(context: GraderContext): Verdict {
  const all = generations(context.history)
  const full = all.filter((each) => each.full.length > 0).sort((a, b) => fullMs(a) - fullMs(b))
  const [first] = full
  const updates = full.slice(1).map((next) => judgeUpdate(context.history, full, next))
  const passed = updates.find(({ status }) => status === 'pass')
  if (passed) return passed
  const blind = unobservable(context, ['pods', 'workloads'])
  if (blind) return blind
  const failed = updates.at(-1)
  if (failed) return failed
  if (!first) {
    return fail(
      'not-three-yet',
      `The injector has not had ${REPLICAS} ready Pods on ${REPLICAS} nodes yet. Wait until all of them are ready, then update the injector.`,
    )
  }
  const next = all.filter(({ owner }) => owner !== first.owner).flatMap(({ pods }) => pods)
  const waiting = next.find(
    ({ scheduledMs, deletedMs, firstSeenMs }) =>
      scheduledMs === null && deletedMs === null && firstSeenMs > fullMs(first),
  )
  const closed = waiting && outOfUse(context.history)
  if (closed) {
    return fail(
      'too-few-nodes',
      `The new Pod ${waiting.name} is waiting for a node, but ${closed} accepts no Pods, because it is cordoned or not Ready.`,
      waiting.evidence,
    )
  }
  return waiting
    ? fail(
        'update-stuck',
        `The new Pod ${waiting.name} is waiting for a node, but no old Pod is removed to make room for it. Let the Deployment remove an old Pod first.`,
        waiting.evidence,
      )
    : fail(
        'no-update',
        `The injector is running on ${REPLICAS} nodes, but has not been updated yet. Update it, and wait until ${REPLICAS} new Pods are ready.`,
        first.evidence,
      )
}

/** A worker that accepts no new Pods. */
function outOfUse(history: History): string | undefined {
  return history
    .nodeNames()
    .filter((node) => node.startsWith('w-'))
    .find((node) => {
      const now = history.nodes(node, 'boot').at(-1)
      return now && (now.unschedulable || now.ready !== 'True')
    })
}

const fullMs = ({ full }: Generation): number => full[0]?.from ?? Infinity

/**
 * Judges the update to the template of `next`. The update lasts from the last time at which all Pods had another
 * template until all Pods had this one.
 */
function judgeUpdate(history: History, all: readonly Generation[], next: Generation): Verdict {
  const to = fullMs(next)
  const ends = all.flatMap(({ full }) => full.map((each) => each.to)).filter((ms) => ms <= to)
  const window = { from: Math.max(...ends), to }
  const evidence = [...(all[0]?.evidence ?? []), ...next.evidence]
  const scaled = history
    .workloads({ namespace: NAMESPACE, name: INJECTOR })
    .find(({ ms, replicas }) => ms >= window.from && ms <= to && replicas < REPLICAS)
  const some = podsReady(history, INJECTORS, 1)
  const takenDown = (how: string) =>
    fail(
      'taken-down',
      `The injector was updated, but ${how}. Let the Deployment replace one Pod at a time.`,
      evidence,
    )
  if (scaled)
    return takenDown(`it was scaled down to ${counted(scaled.replicas, 'Pod')} during the rollout`)
  return judge(during(some.holding, window, some.gaps), {
    yes: () =>
      pass(
        `The injector was updated on ${REPLICAS} nodes within ${seconds(to - window.from)} s, and at least one of its Pods stayed ready throughout.`,
        evidence,
      ),
    no: () => takenDown('for a moment none of its Pods was ready'),
  })
}

function generations(history: History): Generation[] {
  const pods = history.pods({ ...INJECTORS, since: 'boot' })
  const owners = [...new Set(pods.map(({ owner }) => owner ?? ''))]
  return owners.map((owner) => {
    const own = pods.filter((pod) => pod.owner === owner)
    const ready = allHold(
      podsReady(history, { namespace: NAMESPACE, owner }, REPLICAS),
      // Ends the period as soon as the next update begins, because the three old Pods are still ready at that time.
      rolledOut(history, { namespace: NAMESPACE, name: INJECTOR }),
    )
    const apart = new Set(own.map(({ node }) => node).filter((node) => node !== null))
    return {
      owner,
      pods: own,
      full: apart.size < REPLICAS ? [] : ready.holding,
      evidence: own.flatMap(({ evidence }) => evidence.slice(0, 1)),
    }
  })
}
