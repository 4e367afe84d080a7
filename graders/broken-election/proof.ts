import {
  type GraderContext,
  type History,
  type Run,
  type Verdict,
  unobservable,
  fail,
  pass,
  seconds,
} from '../../src/grading/index.ts'
import type { Settled } from './settled.ts'

/** For how long after the loss of etcd's leader no lease may move, in ms: the renew deadline plus one retry. */
const CALM_MS = 12_000
/** A leader that exits cleanly transfers its leadership at most this long before its process ends, in ms. */
const HANDOVER_MS = 5_000

/**
 * Checks that no lease moved when etcd last lost its leader. Every etcd cluster is without a leader now and then, for a
 * second or two. A correctly configured leader election survives that without a new lease holder.
 */
export function proofOf(context: GraderContext, settled: readonly Settled[]): Verdict {
  const { history } = context
  const blind = unobservable(context, ['etcd'])
  if (blind) return blind
  const lost = lostLeaders(history).at(-1)
  if (!lost) return notProven(history, history.readyMs ?? Infinity)
  const lostMs = lost.exitMs ?? 0
  const disturbed = settled.find(({ runs, holding }) =>
    [holding.acquiredMs, ...runs.map(({ startMs }) => startMs ?? 0)].some((ms) => ms > lostMs),
  )
  if (disturbed) return afterTheFact(history, disturbed, lost, lostMs)
  const since = context.now() - lostMs
  return since < CALM_MS
    ? fail(
        'proof-pending',
        `etcd lost its leader on ${lost.node} ${seconds(since)} s ago, and no lease has moved so far. Wait until ${CALM_MS / 1000} s have passed.`,
        lost.evidence,
      )
    : pass(`etcd lost its leader on ${lost.node}, and no lease changed hands.`, lost.evidence)
}

/** When etcd lost its leader, if that is so recent that renewals may still be waiting for the next one. */
export function recentLossMs(context: GraderContext): number | undefined {
  const lostMs = lostLeaders(context.history).at(-1)?.exitMs ?? -Infinity
  return context.now() - lostMs < CALM_MS ? lostMs : undefined
}

/**
 * The verdict if a component has a process or a lease holder that is newer than the loss of etcd's leader. Either the
 * loss caused the restart or the change of the holder, or the learner repaired the election after the loss.
 */
function afterTheFact(
  history: History,
  { component }: Settled,
  lost: Run,
  lostMs: number,
): Verdict {
  const gaveUp = history
    .processes({ component })
    .find(
      ({ exitMs, by, signal }) =>
        exitMs !== null &&
        by === null &&
        signal === null &&
        exitMs >= lostMs &&
        exitMs < lostMs + CALM_MS,
    )
  return gaveUp
    ? fail(
        'lease-moved',
        `etcd lost its leader on ${lost.node}, and ${seconds((gaveUp.exitMs ?? 0) - lostMs)} s later ${component} on ${gaveUp.node} gave up and exited. Check the ${component} election timers: the lease must survive while etcd elects a leader.`,
        [...lost.evidence, ...gaveUp.evidence],
      )
    : notProven(history, lostMs, lost)
}

/**
 * The verdict if the learner still has to kill etcd's leader: either this has not happened yet, or a component has
 * changed since then. `sinceMs`: when etcd last lost its leader, or when the lab became ready if it never did.
 */
function notProven(history: History, sinceMs: number, lost?: Run): Verdict {
  const clean = endedMembers(history).findLast(
    ({ node, exitMs, signal }) =>
      exitMs !== null &&
      exitMs > sinceMs &&
      signal !== 'SIGKILL' &&
      ledEtcd(history, node, exitMs - HANDOVER_MS),
  )
  if (clean) {
    return fail(
      'not-proven',
      `etcd on ${clean.node} exited cleanly and transferred leadership first. Crash the current etcd leader with \`lab kill NODE/etcd\`.`,
      clean.evidence,
    )
  }
  const but = lost ? ', but they have changed since etcd last lost its leader' : ''
  return fail(
    'not-proven',
    `Both elections look healthy${but}. To prove it, kill etcd's leader. After that, each lease must stay with its holder.`,
    lost?.evidence,
  )
}

/** Exits of etcd's leader by SIGKILL. A clean exit transfers the leadership first, so it proves nothing. */
function lostLeaders(history: History): Run[] {
  return endedMembers(history).filter(
    ({ node, exitMs, signal, by }) =>
      signal === 'SIGKILL' && by !== 'power' && ledEtcd(history, node, exitMs ?? 0),
  )
}

/** Members that exited after the lab became ready, in the order of their exits. */
function endedMembers(history: History): Run[] {
  const since = history.readyMs ?? Infinity
  return history
    .processes({ component: 'etcd' })
    .filter(({ exitMs }) => exitMs !== null && exitMs >= since)
    .sort((a, b) => (a.exitMs ?? 0) - (b.exitMs ?? 0))
}

/** Whether `node` led etcd, according to another member's last answer before `ms`. */
function ledEtcd(history: History, node: string, ms: number): boolean {
  return ['cp-1', 'cp-2', 'cp-3'].some((member) => {
    const told = history.etcd(member, 'boot').findLast(({ from, ok }) => ok && from < ms)
    return member !== node && told?.leader === node
  })
}
