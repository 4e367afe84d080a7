import {
  type GraderContext,
  type PodLife,
  type Vacancy,
  type Verdict,
  agreed,
  unobservable,
  counted,
  defineGrader,
  endedLeaders,
  fail,
  judgeAnswer,
  leaderEnded,
  numberOf,
  pass,
  seconds,
  unanswered,
  leaderlessPeriods,
} from '../src/grading/index.ts'

const MANAGER = 'kube-controller-manager'
const DEPLOYMENT = '/apis/apps/v1/namespaces/default/deployments/web'
/**
 * Kubernetes rounds timestamps down to whole seconds, so an event may be up to this much later than its timestamp, in
 * ms.
 */
const STAMP_MS = 1000
/** A controller manager that leads creates the Pods of a Deployment well within this time, in ms. */
const PODS_AFTER_TAKEOVER_MS = 15_000
/** How far an answer may be from the measured difference, in seconds. Learners read the times off a timeline. */
const TOLERANCE_SECONDS = 2

export const grader = defineGrader({
  lab: 'failover-timing',
  tasks: {
    'kill-scheduler': {
      mode: 'sequence',
      check: (context) => leaderEnded(context, 'kube-scheduler', 'kill'),
    },
    'term-scheduler': {
      mode: 'sequence',
      check: (context) => leaderEnded(context, 'kube-scheduler', 'release'),
    },
    'kill-controller-manager': {
      mode: 'sequence',
      check: (context) => leaderEnded(context, MANAGER, 'kill'),
    },
    'work-resumes': { mode: 'sequence', check: workResumes },
    'saved-seconds': savedSeconds,
  },
})

interface Deployment {
  readonly metadata: { readonly generation: number }
  readonly spec: { readonly replicas?: number }
  readonly status?: { readonly observedGeneration?: number; readonly replicas?: number }
}

/**
 * Checks that the Deployment was scaled up while no controller manager led, and that its Pods were created only after
 * the takeover. Kubernetes does not record when a Deployment was scaled (the scale subresource writes no time), so the
 * grader must see the change before the takeover, as a generation that no controller has observed.
 */
async function workResumes(context: GraderContext): Promise<Verdict> {
  const { history, query, signal, sightings } = context
  const asked = context.now()
  const found = await query.get<Deployment>(DEPLOYMENT, signal)
  if (!found.ok) {
    return found.status === 404
      ? fail(
          'deployment-missing',
          'There is no web Deployment in the default namespace. Run lab reset to get it back.',
        )
      : unanswered(found)
  }
  const empty = leaderlessPeriods(history, MANAGER)
  const open = empty.find(({ from, to }) => from <= asked && to === Infinity)
  if (open && waitsForScaleUp(found.value)) {
    const key = sightingOf(open)
    if (!sightings.has(key)) sightings.set(key, { from: asked, to: context.now() })
  }
  const stopped = empty.findLast((vacancy) => {
    const seen = sightings.get(sightingOf(vacancy))
    return seen !== undefined && seen.to <= vacancy.to
  })
  if (stopped) return podsAfter(context, stopped, sightings.get(sightingOf(stopped))?.from ?? asked)

  return found.value.metadata.generation > 1
    ? fail(
        'scaled-while-acting',
        'The web Deployment was changed, but the lab saw no scale-up during a failover. Scale it up while there is no leader.',
      )
    : fail(
        'not-scaled',
        'The web Deployment has not been scaled since the lab started. Scale it up while no controller manager is active.',
      )
}

function sightingOf({ from }: Vacancy): string {
  return `scale-up waits since ${from}`
}

/** Whether the API server has accepted a higher number of replicas that no controller has observed yet. */
function waitsForScaleUp({ metadata, spec, status }: Deployment): boolean {
  const observed = status?.observedGeneration ?? 0
  return (
    metadata.generation > observed && observed > 0 && (spec.replicas ?? 1) > (status?.replicas ?? 0)
  )
}

function waiting(context: GraderContext, evidence: readonly number[]): Verdict {
  return (
    unobservable(context, ['leases', 'pods']) ??
    fail(
      'waiting-for-takeover',
      'You scaled web while no controller manager was active. The API server accepted the change, but only the next leader creates the Pods. Wait for the Pods.',
      evidence,
    )
  )
}

function podsAfter(context: GraderContext, vacancy: Vacancy, seenMs: number): Verdict {
  const { history } = context
  const { from, to, next, evidence } = vacancy
  if (!next) return waiting(context, evidence)
  const pods = history.pods({ namespace: 'default', owner: 'ReplicaSet/web-' })
  const early = pods.filter(({ firstSeenMs }) => firstSeenMs >= seenMs && firstSeenMs < to)
  if (early.length > 0) {
    return fail(
      'pods-came-early',
      `${counted(early.length, 'web Pod')} appeared before the next controller manager took over. Kill the leader and scale up again.`,
      linesOf(early),
    )
  }
  // Pods that were created after the takeover, and not only first seen after it.
  const made = pods.filter(
    ({ firstSeenMs, created }) => firstSeenMs >= to && history.msOf(created) + STAMP_MS >= to,
  )
  const first = made[0]
  if (first) {
    return pass(
      `There was no active controller manager for ${seconds(to - from)} s. You scaled web during that time, and ${agreed(made.length, 'its new Pod', `its ${made.length} new Pods`)} appeared ${seconds(first.firstSeenMs - to)} s after ${next.holding.node} took over.`,
      [...new Set([...evidence, ...linesOf(made)])],
    )
  }
  const blind = unobservable(context, ['pods'])
  if (blind) return blind
  return context.now() - to < PODS_AFTER_TAKEOVER_MS
    ? waiting(context, evidence)
    : fail(
        'no-new-pods',
        'Another controller manager has taken over, but no new web Pod has appeared. Kill the current leader and scale web to a higher replica count.',
        evidence,
      )
}

function linesOf(pods: readonly PodLife[]): number[] {
  return pods.flatMap(({ evidence }) => evidence.slice(0, 1))
}

/**
 * Compares the answer with the difference between each failover after SIGKILL and each failover after SIGTERM. Only
 * failovers that were measured before the answer count.
 */
function savedSeconds(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'saved-seconds', numberOf('seconds'), ({ said, ms }) => {
    const measured = endedLeaders(context.history, 'kube-scheduler').flatMap(
      ({ how, ms: end, next }) =>
        next && next.from <= ms
          ? [{ how, seconds: (next.from - end) / 1000, lines: next.evidence }]
          : [],
    )
    const kills = measured.filter(({ how }) => how === 'kill')
    const releases = measured.filter(({ how }) => how === 'release')
    if (kills.length === 0 || releases.length === 0) {
      const missing = kills.length === 0 ? 'SIGKILL' : 'SIGTERM'
      return fail(
        'not-measured-yet',
        `When you answered, no scheduler failover after ${missing} had been measured.`,
      )
    }
    for (const kill of kills) {
      for (const release of releases) {
        const saved = kill.seconds - release.seconds
        if (Math.abs(saved - said) <= TOLERANCE_SECONDS) {
          return pass(
            `The failover took ${kill.seconds.toFixed(1)} s after SIGKILL and ${release.seconds.toFixed(1)} s after SIGTERM, so it was ${saved.toFixed(1)} s faster.`,
            [...kill.lines, ...release.lines],
          )
        }
      }
    }
    return fail(
      'not-the-difference',
      `Your answer is more than ${TOLERANCE_SECONDS} s off the difference measured in this lab.`,
    )
  })
}
