/** Judges the last test: the leader must outlast a congested link, and its failure must be noticed soon. */
import { CONGESTED, ENDED, FROZEN, failoverOf, termAt } from '../../labs/distant-zones/elections.ts'
import { NOTICE_MS, SPIKE_MS } from '../../labs/distant-zones/limits.ts'
import {
  type GraderContext,
  type History,
  type Interval,
  type Verdict,
  fail,
  notObserved,
  overlaps,
  pass,
  seconds,
} from '../../src/grading/index.ts'

const RETRY = 'and run lab start again.'

export function testPassed({ history }: GraderContext): Verdict {
  const began = history.notes(CONGESTED).at(-1)
  if (!began) return fail('not-tested', 'The timers have not been tested yet. Run lab start.')
  const [frozen, ended] = [FROZEN, ENDED].map((topic) =>
    history.notes(topic).find(({ ms }) => ms >= began.ms),
  )
  if (!ended)
    return fail('test-running', 'The test is still running. Wait, and do not change anything.')
  const evidence = [began, frozen, ended].flatMap((note) => note?.evidence ?? [])
  if (!began.values.areSame) {
    const message = `The members have different timers: ${began.values.timers}. Give them all the same values, ${RETRY}`
    return fail('members-differ', message, evidence)
  }
  const window = { from: began.ms, to: ended.ms }
  if (!frozen || !ended.values.isWhole || isDisturbed(history, window)) {
    const message = `A member or a link was changed during the test, or the members had no leader to test. Wait for a leader, ${RETRY}`
    return fail('disturbed', message, evidence)
  }

  const old = String(frozen.values.leader)
  const { noticedMs, electedMs } = failoverOf(history, old, { from: frozen.ms, to: ended.ms })
  const after = (ms: number) => `${seconds(ms - frozen.ms)} s`
  const gap = history.gaps('etcd').find((each) => overlaps(each, window))
  if (noticedMs - frozen.ms > NOTICE_MS) {
    if (gap) return notObserved(gap)
    const message = `The leader hung, and the others kept following it for another ${after(Math.min(noticedMs, ended.ms))}. Shorten the election timeout, ${RETRY}`
    return fail('slow-failover', message, evidence)
  }
  if (electedMs === Infinity) {
    if (gap) return notObserved(gap)
    const message = `The leader hung, and the others did not elect a stable leader within ${after(ended.ms)}. Raise the election timeout, ${RETRY}`
    return fail('no-leader', message, evidence)
  }
  const failover = `When the leader hung, the others detected it after ${after(noticedMs)} and had a new leader after ${after(electedMs)}.`
  const delay = `A delay of ${SPIKE_MS / 1000} s`
  return termAt(history, frozen.ms) > termAt(history, began.ms)
    ? fail(
        'leader-changed',
        `${delay} caused an election, although the leader was alive. ${failover} Raise the election timeout, ${RETRY}`,
        evidence,
      )
    : pass(`${delay} caused no election. ${failover}`, evidence)
}

function isDisturbed(history: History, { from, to }: Interval): boolean {
  const isInside = (ms: number | null) => ms !== null && ms >= from && ms <= to
  return (
    history.faults().some(({ ms, by, seen }) => by !== 'schedule' && !seen && isInside(ms)) ||
    history.processes({ component: 'etcd' }).some(({ exitMs }) => isInside(exitMs))
  )
}
