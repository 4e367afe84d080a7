/**
 * Checks whether the learner ended the leading controller in the required way, and whether others took
 * over all its leases.
 */
import {
  type GraderContext,
  type Verdict,
  agreed,
  unobservable,
  fail,
  pass,
  seconds,
} from '../../src/grading/index.ts'
import {
  type EndedController,
  type Turn,
  controllerRuns,
  controllerTurns,
  endedControllers,
  freedEarly,
  linesOf,
  tookMs,
} from './elections.ts'

export interface WantedEnd {
  readonly how: 'kill' | 'release'
  /** The required duration of the controller's leases, in seconds. If absent, any duration counts. */
  readonly leaseSeconds?: number
}

/**
 * Passes with the number of seconds until the last lease was taken over. Codes: `leader-not-ended`,
 * `standby-ended`, `ended-by-kill`, `ended-by-term`, `ended-otherwise`, `machine-lost`, `no-standby`,
 * `other-timers`, `leases-freed`, `no-takeover-yet`.
 */
export function controllerEnded(context: GraderContext, wanted: WantedEnd): Verdict {
  const ended = endedControllers(context.history)
  const done = ended.find((each) => obstacle(each, wanted) === null && tookMs(each) < Infinity)
  if (done) return passed(done)
  const blind = unobservable(context, ['leases', 'processes', 'pods'])
  if (blind) return blind
  const waiting = ended.findLast((each) => obstacle(each, wanted) === null)
  if (waiting) return noTakeoverYet(waiting, context.now())
  const newest = ended.at(-1)
  const standby = endedStandby(context, ended)
  if (standby && standby.ms > (newest?.ms ?? -Infinity)) return standby.verdict
  return (newest && obstacle(newest, wanted)) ?? notEnded(context)
}

function passed(ended: EndedController): Verdict {
  const { pod, how, lost, taken, ms } = ended
  const times = taken.map(({ holding }) => holding.acquiredMs - ms)
  const first = seconds(Math.min(...times))
  const last = seconds(Math.max(...times))
  const act = how === 'kill' ? 'was killed' : 'released its Leases and exited'
  const shares = sharesOf(taken, pod)
  return pass(
    `${pod} ${act}. The first of its ${lost.length} Leases had a new holder after ${first} s, the last after ${last} s. New holders: ${shares}.`,
    [...new Set([...linesOf(lost), ...linesOf(taken)])],
  )
}

/** Lists the new holders with their numbers of leases, e.g. `6 with controller-a, 3 with its restarted process`. */
function sharesOf(turns: readonly Turn[], ended: string): string {
  const counts = new Map<string, number>()
  for (const { holding } of turns) counts.set(holding.node, (counts.get(holding.node) ?? 0) + 1)
  return [...counts]
    .map(([pod, count]) => `${count} with ${pod === ended ? 'its restarted process' : pod}`)
    .join(', ')
}

/** A `fail` that says why the exit of this controller does not count; null if it counts. */
function obstacle(ended: EndedController, { how, leaseSeconds }: WantedEnd): Verdict | null {
  const { pod, run, standbys, lost } = ended
  if (ended.how === 'power') {
    return fail(
      'machine-lost',
      `${run.node} lost power, which also stopped ${pod}. Stop only the process, and leave the node running.`,
      run.evidence,
    )
  }
  if (ended.how === 'other') {
    // If the signal is SIGKILL here, the kubelet has sent it. After a SIGKILL from anyone else, `ended.how` is `kill`
    // and not `other`.
    const end =
      run.signal === 'SIGKILL'
        ? 'was killed by its kubelet, because its Pod was force-deleted or its probe failed'
        : `exited with ${run.signal ?? `status ${run.code}`}`
    return fail(
      'ended-otherwise',
      `${pod} held ${lost.length} Leases and ${end}. The task needs ${wish(how)}.`,
      run.evidence,
    )
  }
  if (ended.how !== how) {
    return how === 'kill'
      ? fail(
          'ended-by-term',
          `${pod} had time to release its Leases. The task needs ${wish(how)}.`,
          run.evidence,
        )
      : fail(
          'ended-by-kill',
          `${pod} was killed, so it could not release its Leases. The task needs ${wish(how)}.`,
          run.evidence,
        )
  }
  if (standbys.length === 0) {
    return fail(
      'no-standby',
      `When ${pod} exited, no other controller was Ready, so the next leader had to be started first. Wait until two are Ready, and try again.`,
      run.evidence,
    )
  }
  const lasting = lost[0]?.holding.durationSeconds
  if (
    leaseSeconds !== undefined &&
    lost.some(({ holding }) => holding.durationSeconds !== leaseSeconds)
  ) {
    return fail(
      'other-timers',
      `${pod} held ${lasting} s Leases. Kill a controller that holds ${leaseSeconds} s Leases.`,
      linesOf(lost),
    )
  }
  const freed = freedEarly(ended)
  if (freed.length > 0) {
    return fail(
      'leases-freed',
      `${pod} was killed, but ${freed.length} of its Leases ${agreed(freed.length, 'was', 'were')} deleted or released, which cut the failover short. Kill the leader again, and let its Leases expire.`,
      linesOf(freed),
    )
  }
  return null
}

const wish = (how: WantedEnd['how']): string =>
  how === 'kill'
    ? 'a crash from SIGKILL, without deleting the Pod'
    : 'a clean shutdown with SIGTERM'

function noTakeoverYet({ pod, lost, taken, ms, how }: EndedController, now: number): Verdict {
  const lasting = lost[0]?.holding.durationSeconds
  const rest =
    how === 'release'
      ? 'The Leases are free, and a standby will take them at its next poll.'
      : `Each Lease expires ${lasting} s after the standbys saw its last renewal.`
  return fail(
    'no-takeover-yet',
    `${pod} exited ${seconds(Math.max(0, now - ms))} s ago. Leases taken over and renewed so far: ${taken.length} of ${lost.length}. ${rest}`,
    linesOf(lost),
  )
}

/** The latest exit of a controller that held no lease. Controllers in Pods that an update replaced do not count. */
function endedStandby(
  { history }: GraderContext,
  ended: readonly EndedController[],
): { readonly ms: number; readonly verdict: Verdict } | null {
  const runs = controllerRuns(history)
  const current = replicaSetOf(runs.at(-1)?.pod)
  const last = runs.findLast(
    ({ pod, run }) =>
      run.exitMs !== null &&
      replicaSetOf(pod) === current &&
      !ended.some((each) => each.run === run),
  )
  if (last?.run.exitMs == null) return null
  const message = `${last.pod} exited, but it was a standby with no Leases, so there was no failover. Stop the leader instead.`
  return { ms: last.run.exitMs, verdict: fail('standby-ended', message, last.run.evidence) }
}

const replicaSetOf = (pod = ''): string => pod.slice(0, pod.lastIndexOf('-'))

function notEnded({ history }: GraderContext): Verdict {
  const holders = controllerTurns(history).flatMap((turns) => turns.at(-1) ?? [])
  const pods = [...new Set(holders.map(({ holding }) => holding.node))]
  return fail(
    'leader-not-ended',
    `The Leases are held by ${pods.join(' and ') || 'no controller'}. Stop a controller that holds Leases while another controller is Ready.`,
    linesOf(holders),
  )
}
