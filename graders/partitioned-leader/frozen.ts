/** Checks a leader that was frozen until it lost its lease, and then thawed: for a while, there are two leaders. */
import {
  type FaultSpan,
  type GraderContext,
  type History,
  type Leadership,
  type Verdict,
  isLeadingOn,
  unobservable,
  fail,
  faultSpans,
  lostLease,
  judgeAnswer,
  leaderships,
  numberOf,
  pass,
  seconds,
  shortIdentity as short,
  successor,
} from '../../src/grading/index.ts'
import { type Measured, nearest } from './measured.ts'

const SCHEDULER = 'kube-scheduler'
/**
 * The kubelet restarts a frozen container after this time, in ms: eight probes must fail, and each times out after 15
 * s.
 */
const LIVENESS_MS = 8 * 15_000

/**
 * A period with two leaders: the old leader was replaced while its process was frozen. Overlaps without a freeze do not
 * count. For example, a scheduler that is cut off overlaps with the next leader, because it keeps running while it
 * tries to release its lease.
 */
interface Overlap {
  readonly old: Leadership
  readonly next: Leadership
  readonly endedMs: number | null
  readonly freeze: FaultSpan
}

function overlaps(history: History): Overlap[] {
  const all = leaderships(history, SCHEDULER)
  const freezes = faultSpans(history, 'freeze')
  return all.flatMap((old, i): Overlap[] => {
    const next = successor(all, i)
    const direct = old.holding.endedBy === 'replaced' && all[i + 1] === next
    if (!old.run || !next || !direct || (old.to ?? Infinity) <= next.from) return []
    const freeze = freezes.findLast(
      (each) => holds(each, old) && each.from <= next.from && each.to >= next.from,
    )
    return freeze ? [{ old, next, endedMs: old.to, freeze }] : []
  })
}

function holds(freeze: FaultSpan, { run }: Leadership): boolean {
  return run?.node === freeze.node && (freeze.component ?? SCHEDULER) === SCHEDULER
}

export function frozenLeader(context: GraderContext): Verdict {
  const { history } = context
  const all = overlaps(history)
  const done = all.find(({ old, endedMs }) => endedMs !== null && lostLease(old.run))
  if (done) return overlapVerdict(done)
  const blind = unobservable(context, ['leases', 'processes'])
  if (blind) return blind
  const last = all.at(-1)
  if (last) return halfDone(last)
  const freeze = faultSpans(history, 'freeze').findLast(
    ({ component }) => (component ?? SCHEDULER) === SCHEDULER,
  )
  return freeze ? frozenInVain(context, freeze) : notFrozen(history)
}

function overlapVerdict({ old, next, endedMs, freeze }: Overlap): Verdict {
  const { node } = old.holding
  const woke = endedMs !== null && freeze.to < endedMs ? endedMs - freeze.to : null
  const after = woke === null ? '' : `, ${seconds(woke)} s after the thaw`
  return pass(
    `${short(next)} acquired the lease while the scheduler on ${node} was frozen. After the thaw, the old scheduler kept acting as the leader. It exited with status ${old.run?.code}${after}. Until then, nothing fenced it.`,
    [...freeze.evidence, ...old.evidence, ...next.holding.evidence],
  )
}

function halfDone({ old, next, endedMs, freeze }: Overlap): Verdict {
  const { node } = old.holding
  const evidence = [...freeze.evidence, ...old.evidence]
  const { by = null } = old.run ?? {}
  const stoodMs = Math.min(freeze.to, endedMs ?? Infinity) - freeze.from
  // `by` may be null, because the engine named kind does not record that the kubelet ended a process.
  if (endedMs !== null && stoodMs >= LIVENESS_MS && (by === null || by === 'kubelet')) {
    return fail(
      'frozen-too-long',
      `The scheduler on ${node} was frozen for ${seconds(stoodMs)} s, and its kubelet restarted it because its liveness probe failed. Freeze the current leader, and thaw it sooner.`,
      evidence,
    )
  }
  if (endedMs !== null) {
    return fail(
      'ended-by-signal',
      `The frozen scheduler on ${node} was killed by ${old.run?.signal ?? 'a command on its node'}, so it never got to resume. Freeze the current leader, and thaw it later instead of killing it.`,
      evidence,
    )
  }
  return freeze.to < Infinity
    ? fail(
        'believes-still',
        `${short(next)} has taken over, but the thawed scheduler on ${node} is still running, so both think they are the leader. Wait until the old leader gives up.`,
        evidence,
      )
    : fail(
        'still-frozen',
        `${short(next)} has taken over. The scheduler on ${node} is still frozen and does not know it. Thaw it.`,
        evidence,
      )
}

function frozenInVain(context: GraderContext, freeze: FaultSpan): Verdict {
  const leads = leaderships(context.history, SCHEDULER).some((each) =>
    isLeadingOn(each, freeze.node, freeze.from),
  )
  if (!leads) {
    return fail(
      'standby-frozen',
      `The scheduler on ${freeze.node} was frozen, but it did not hold the lease. Freeze the scheduler that holds the lease.`,
      freeze.evidence,
    )
  }
  return freeze.to < Infinity
    ? fail(
        'thawed-too-early',
        `The active scheduler on ${freeze.node} was thawed after ${seconds(freeze.to - freeze.from)} s, while it still held the lease. Leave the leader frozen until another scheduler takes over.`,
        freeze.evidence,
      )
    : fail(
        'not-lapsed-yet',
        `The active scheduler on ${freeze.node} has been frozen for ${seconds(context.now() - freeze.from)} s. Wait until another scheduler takes over its lease.`,
        freeze.evidence,
      )
}

function notFrozen(history: History): Verdict {
  const [holder, before] = leaderships(history, SCHEDULER).toReversed()
  const wanted = 'Freeze the active scheduler until another one takes over its lease'
  if (holder && before && (before.to === null || lostLease(before.run))) {
    return fail(
      'leader-not-frozen',
      `The lease went from ${short(before)} to ${short(holder)}, but the recorder saw no freeze of the old leader. ${wanted}, with \`lab freeze\`.`,
      [...before.evidence, ...holder.evidence],
    )
  }
  const seen = holder ? `${short(holder)} is the leader` : 'No leader was seen'
  return fail('leader-not-frozen', `${seen}. ${wanted}.`, holder?.evidence)
}

export function twoLeaders(context: GraderContext): Promise<Verdict> {
  return judgeAnswer(context, 'two-leaders', numberOf('seconds'), ({ said, ms }) => {
    const done = overlaps(context.history).filter(
      ({ old, endedMs }) => endedMs !== null && endedMs <= ms && lostLease(old.run),
    )
    const measured = done.flatMap(({ old, endedMs, freeze }): Measured[] => {
      if (endedMs === null || freeze.to > endedMs) return []
      const took = endedMs - freeze.to
      const words = `The scheduler on ${old.holding.node} exited ${seconds(took)} s after it was thawed`
      return [{ seconds: took / 1000, words, lines: [...freeze.evidence, ...old.evidence] }]
    })
    return nearest(said, measured)
  })
}
