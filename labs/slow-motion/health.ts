/** What the director and the grader both need to know: how writes fare, and whether the cluster is complete. */
import {
  type Bounds,
  type Finding,
  type GraderContext,
  type History,
  type Interval,
  type Timeline,
  type Verdict,
  agreed,
  allHold,
  anyHolds,
  apiServerReady,
  apiUp,
  doesNotHold,
  during,
  fail,
  holdsFor,
  inRotation,
  isAtMost,
  listed,
  longestGap,
  memberIsLearner,
  memberUp,
  soFar,
  timeline,
  unanswered,
  userWritesUp,
} from '../../src/grading/index.ts'
import { CONTROL_PLANES } from './draw.ts'
import { FAST_EVERY_MS, OUTAGE_MS, SETTLED_MS, STABLE_MS, SYNC_MS } from './limits.ts'

/** Topics of the director's notes. */
export const REPAIRED = 'repaired'
export const WRITE_LOST = 'write-lost'

type Observer = Pick<GraderContext, 'history' | 'now' | 'query'>

/** Holds while a user can write, and each API server in rotation writes fast. */
export function writesFast(history: History): Timeline {
  return allHold(userWritesUp(history), ...CONTROL_PLANES.map((node) => harmless(history, node)))
}

const harmless = (history: History, node: string): Timeline =>
  anyHolds(doesNotHold(inRotation(history, 'lb-1', node)), fastAt(history, node))

/** Says, as a clause, where writes were seen to be slow or to fail in the seconds before `ms`; undefined if nowhere. */
export function slowness(history: History, ms: number): string | undefined {
  const recent = { from: Math.max(history.readyMs ?? 0, ms - STABLE_MS), to: ms }
  const failed = (fact: Timeline): boolean =>
    during(fact.holding, soFar(fact, recent), fact.gaps).seen === 'no'
  const slow = CONTROL_PLANES.filter((node) => failed(harmless(history, node)))
  const servers = `the API ${agreed(slow.length, 'server', 'servers')} on ${listed(slow)}`
  if (slow.length > 0) return `writes were slow or failed at ${servers}, which lb-1 has in rotation`
  return failed(userWritesUp(history)) ? 'writes through lb-1 failed' : undefined
}

function fastAt(history: History, node: string): Timeline {
  const fast = history
    .times(`api/${node}/write`)
    .filter(({ ok, tookMs }) => ok && tookMs < SYNC_MS)
    .map(({ sentMs }) => ({ from: sentMs, to: sentMs + FAST_EVERY_MS }))
  return allHold(apiUp(history, node, 'write'), timeline(fast, [], []))
}

/** Whether `fact` has held for the last `forMs` for which results have arrived at `ms`. */
export function hasHeld(fact: Timeline, forMs: number, ms: number): boolean {
  const { to } = soFar(fact, { from: ms - forMs, to: ms })
  return during(fact.holding, { from: to - forMs, to }, fact.gaps).seen === 'yes'
}

/** The first period in `window` in which writes were fast for long enough. */
export function firstFast(history: History, window: Interval): Finding<Interval> {
  const { holding, gaps } = writesFast(history)
  return holdsFor(holding, STABLE_MS, window, gaps, history.pauses())
}

/** Whether a patient user could write in `window`, apart from short breaks. */
export function keptWriting(history: History, window: Interval): Finding<Bounds> {
  const { holding, gaps } = userWritesUp(history)
  const gap = gaps.find(({ to }) => to > window.from) ?? window
  return isAtMost(longestGap(holding, window, gaps), OUTAGE_MS, gap)
}

/** Says what the cluster has lost since the incident began; null if nothing. */
export async function whatIsMissing(observer: Observer): Promise<Verdict | null> {
  const { history, now } = observer
  const [lost] = history.notes(WRITE_LOST)
  if (lost) {
    const message =
      'An order that the API had acknowledged is gone. Reset the lab, and end the outage without losing data'
    return fail('write-lost', `${message}.`, lost.evidence)
  }
  const lacks = (fact: Timeline): boolean => !hasHeld(fact, SETTLED_MS, now())
  const votes = (node: string) =>
    allHold(memberUp(history, node), doesNotHold(memberIsLearner(history, node)))
  const absent = CONTROL_PLANES.filter((node) => lacks(votes(node)))
  if (absent.length > 0)
    return fail(
      'member-missing',
      `etcd has no healthy voting member on ${listed(absent)}. Bring all three members back.`,
    )
  const unready = CONTROL_PLANES.filter((node) => lacks(apiServerReady(history, node)))
  if (unready.length > 0)
    return fail(
      'server-missing',
      `No API server is ready on ${listed(unready)}. Bring all three servers back.`,
    )
  const unused = CONTROL_PLANES.filter((node) => lacks(inRotation(history, 'lb-1', node)))
  if (unused.length > 0)
    return fail(
      'server-missing',
      `lb-1 sends no requests to ${listed(unused)}. Put all three servers back in rotation.`,
    )
  return skipsSyncs(observer)
}

const COUNT_SYNCS = `curl -sf -m 2 --cacert "$ETCDCTL_CACERT" --cert "$ETCDCTL_CERT" --key "$ETCDCTL_KEY" \\
  https://127.0.0.1:2379/metrics | sed -n 's/^etcd_disk_wal_fsync_duration_seconds_count //p'`

/** Counts the syncs, because a flag, a variable and a file can each switch them off. A new log is always synced once. */
async function skipsSyncs({ query }: Observer): Promise<Verdict | null> {
  const counts = await Promise.all(
    CONTROL_PLANES.map((node) => query.exec(node, ['sh', '-c', COUNT_SYNCS])),
  )
  for (const [i, count] of counts.entries()) {
    const node = CONTROL_PLANES[i]
    if (!count.ok) return unanswered(count)
    if (count.value.stdout === '')
      return fail(
        'member-missing',
        `etcd on ${node} is not serving metrics on port 2379. Check that it is running.`,
      )
    if (Number(count.value.stdout) <= 1)
      return fail(
        'no-syncs',
        `etcd on ${node} acknowledges writes without syncing them, so a power failure can lose them. Switch fsync back on.`,
      )
  }
  return null
}
