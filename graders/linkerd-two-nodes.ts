import {
  type GraderContext,
  type History,
  type PodLife,
  type Verdict,
  answerIs,
  unobservable,
  counted,
  defineGrader,
  fail,
  nodeCordoned,
  number,
  pass,
  seconds,
} from '../src/grading/index.ts'
import { oneMayGo } from './linkerd/budgets.ts'
import {
  COMPONENTS,
  type ControlPlane,
  INJECTOR,
  NAMESPACE,
  askControlPlane,
  hasRoomToSurge,
  isReady,
  isRolledOut,
  isVerdict,
  linesOf,
  mayBeMissing,
  noNodeFor,
  nodesOf,
  staysApart,
} from './linkerd/control-plane.ts'
import { CONFIGURATIONS, whoIgnores } from './linkerd/webhooks.ts'

/** How long an update must have been blocked, in ms. */
const STUCK_MS = 20_000
/** The lowest number of replicas with which a component is highly available. */
const REPLICAS_MIN = 2

export const grader = defineGrader({
  lab: 'linkerd-two-nodes',
  tasks: {
    waiting,
    evictions,
    'blocked-update': { mode: 'during', check: blockedUpdate },
    cured: { mode: 'window', forMs: 5_000, check: cured },
  },
})

/** Checks how many Pods of Linkerd had no node when the learner answered. */
function waiting(context: GraderContext): Verdict {
  const { history } = context
  return answerIs(context, 'waiting', ({ ms }) => {
    const pods = history
      .pods({ namespace: NAMESPACE, since: 'boot' })
      .filter(
        ({ firstSeenMs, scheduledMs, deletedMs }) =>
          firstSeenMs <= ms && (scheduledMs ?? Infinity) > ms && (deletedMs ?? Infinity) > ms,
      )
    return number(pods.length, { of: 'Pods' })
  })
}

function evictions(context: GraderContext): Verdict {
  const { history } = context
  return answerIs(context, 'evictions', ({ ms }) => {
    const budget = history
      .pdbs({ namespace: NAMESPACE, name: INJECTOR, since: 'boot' })
      .findLast((change) => change.ms <= ms)
    return budget && !budget.deleted
      ? number(budget.disruptionsAllowed, { of: 'evictions' })
      : fail('no-budget', `When you answered, there was no PodDisruptionBudget named ${INJECTOR}.`)
  })
}

/** Pods that were created by an update: their template was first used after the lab became ready. */
function newPods(history: History): PodLife[] {
  const all = history.pods({ namespace: NAMESPACE, since: 'boot' })
  const ready = history.readyMs ?? Infinity
  const before = new Set(
    all.filter(({ firstSeenMs }) => firstSeenMs < ready).map(({ owner }) => owner),
  )
  return all.filter(({ owner }) => owner?.startsWith('ReplicaSet/') && !before.has(owner))
}

/** Identifies the Pod's Deployment by the name of its ReplicaSet, without the hash at the end. */
const deploymentOf = ({ owner }: PodLife) => owner?.replace(/-[^-]+$/, '')

/**
 * Until when `pod` was blocked, in ms. A Pod is blocked while it has no node, and an old Pod of the same Deployment is
 * not removed to make room.
 */
function blockedUntil(pod: PodLife, all: readonly PodLife[], now: number): number {
  const { owner, firstSeenMs, scheduledMs, deletedMs } = pod
  const stayed = all
    .filter((other) => other.owner !== owner && deploymentOf(other) === deploymentOf(pod))
    .filter((other) => (other.scheduledMs ?? Infinity) < firstSeenMs)
    .map(({ deletingMs }) => deletingMs ?? Infinity)
  const waited = Math.min(scheduledMs ?? Infinity, deletedMs ?? Infinity, now)
  return Math.min(waited, Math.max(firstSeenMs, ...stayed))
}

function blockedUpdate(context: GraderContext): Verdict {
  const { history } = context
  const now = context.now()
  const all = history.pods({ namespace: NAMESPACE, since: 'boot' })
  const blocked = newPods(history)
    .map((pod) => ({ pod, to: blockedUntil(pod, all, now) }))
    .map(({ pod, to }) => ({ pod, to, lasted: to - pod.firstSeenMs }))
    .sort((a, b) => b.lasted - a.lasted)
  const [longest] = blocked
  if (longest && longest.lasted >= STUCK_MS) {
    return pass(
      `${longest.pod.name} waited ${seconds(longest.lasted)} s for a node, because no old Pod was removed to make room for it.`,
      longest.pod.evidence,
    )
  }
  const blind = unobservable(context, ['pods'])
  if (blind) return blind
  if (!longest) {
    return fail(
      'no-update',
      'No component has been updated since the lab became ready. Update one now.',
    )
  }
  const still = blocked.find(({ to }) => to === now)
  return still
    ? fail(
        'not-long-enough',
        `${still.pod.name} has waited ${seconds(still.lasted)} s for a node. It must wait for ${seconds(STUCK_MS)} s.`,
        still.pod.evidence,
      )
    : fail(
        'went-through',
        'The rollout was not blocked: its new Pods were scheduled.',
        longest.pod.evidence,
      )
}

async function cured(context: GraderContext): Promise<Verdict> {
  const found = await askControlPlane(context)
  if (isVerdict(found)) return found
  for (const [component, deployment] of found.deployments) {
    if ((deployment.spec.replicas ?? 1) < REPLICAS_MIN) {
      return fail(
        'one-replica',
        `linkerd-${component} has only one replica, so it cannot survive a node failure. Run at least ${REPLICAS_MIN} replicas.`,
      )
    }
    if (!staysApart(deployment)) {
      return fail(
        'same-node',
        `The linkerd-${component} Pods could now share a node. Keep them on different nodes.`,
      )
    }
  }
  for (const [component, deployment] of found.deployments) {
    const pods = found.podsOf(component)
    const why = pods.map(noNodeFor).find((reason) => reason !== null)
    if (why) return fail('still-waiting', `A linkerd-${component} Pod cannot be scheduled: ${why}`)
    if (isRolledOut(deployment) && nodesOf(pods).size < pods.filter(isReady).length)
      return fail(
        'same-node',
        `Two linkerd-${component} Pods share a node. Keep them on different nodes.`,
      )
    if (isRolledOut(deployment) && nodesOf(pods).size >= REPLICAS_MIN) continue
    return fail(
      'not-rolled-out',
      `The rollout of linkerd-${component} is not finished: it has ready Pods on ${counted(nodesOf(pods).size, 'node')}.`,
    )
  }
  const unsafe = whyNotUpdatable(context, found)
  if (unsafe) return unsafe
  const ignores = whoIgnores(context, CONFIGURATIONS)
  if (ignores) return ignores
  const budgets = await oneMayGo(context, REPLICAS_MIN)
  if (budgets.status !== 'pass') return budgets
  return pass(
    `The replicas of ${COMPONENTS.join(', ')} are ready and on different nodes. Neither rollouts nor drains are blocked.`,
    linesOf(context.history),
  )
}

/** Fails if the next rollout would hang, or take down more than one of a component's Pods at a time. */
function whyNotUpdatable(
  { history, topology }: GraderContext,
  { deployments }: ControlPlane,
): Verdict | null {
  for (const [component, deployment] of deployments) {
    const missing = mayBeMissing(deployment)
    if (missing > 1)
      return fail(
        'all-at-once',
        `The strategy of linkerd-${component} lets a rollout remove ${counted(missing, 'Pod')} at once. Let it remove one at a time.`,
      )
    if (missing === 0 && !hasRoomToSurge(deployment, topology.workers))
      return fail(
        'update-blocked',
        `The strategy of linkerd-${component} keeps every old Pod until a new one is ready, but no node is free for a new one. Let it remove one Pod first.`,
      )
  }
  const cordoned = ['w-1', 'w-2'].find(
    (node) => nodeCordoned(history, node).holding.at(-1)?.to === Infinity,
  )
  if (cordoned)
    return fail(
      'node-cordoned',
      `${cordoned} is cordoned, so a rollout could not replace the Pods there. Uncordon it.`,
    )
  return null
}
