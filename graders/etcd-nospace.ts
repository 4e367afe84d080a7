import {
  type Check,
  type EtcdStretch,
  type GraderContext,
  type History,
  type Verdict,
  unobservable,
  defineGrader,
  drawFrom,
  fail,
  holdsFor,
  isSame,
  nameGiven,
  judge,
  judgeAnswer,
  pass,
  seconds,
  requireObserved,
  successes,
} from '../src/grading/index.ts'
import { culpritName } from '../labs/etcd-nospace/culprit.ts'

const MEMBERS = ['cp-1', 'cp-2', 'cp-3']
/** Space counts as freed when the size has fallen below this share of its earlier value. */
const FREED = 0.6
/** How long writes must succeed without an alarm, in ms. */
const WRITABLE_FOR_MS = 10_000

/** Makes a check report an error instead of a `fail` while etcd cannot be observed. */
const seen = (check: Check): Check => requireObserved(['etcd'], check)

export const grader = defineGrader({
  lab: 'etcd-nospace',
  tasks: {
    culprit: seen(culpritNamed),
    compact: { mode: 'sequence', check: seen(compacted) },
    defragment: { mode: 'sequence', check: seen(defragmented) },
    'leader-last': { mode: 'sequence', check: seen(leaderLast) },
    writable: { mode: 'sequence', check: seen(writable) },
  },
})

/**
 * Checks the answer to which ConfigMap fills etcd. Only the name is compared, so the answer is also right if the
 * ConfigMap has already been deleted.
 */
function culpritNamed(context: GraderContext): Promise<Verdict> {
  const culprit = culpritName((salt, n) => drawFrom(context.seed, salt, n))
  return judgeAnswer(context, 'culprit', nameGiven(), ({ said }) =>
    isSame(culprit, said)
      ? pass(`${culprit} is large, and etcd keeps every version of it.`)
      : fail('not-the-culprit', 'A different ConfigMap filled etcd.'),
  )
}

interface Fall {
  readonly member: string
  /** Time of the last sample with the old size, in ms: the size fell between this time and `ms`. */
  readonly fullUntil: number
  /** Time of the first sample with the smaller size, in ms. */
  readonly ms: number
  readonly from: number
  readonly to: number
  /** The leader before the fall, as this member reported it. */
  readonly leader: string | null
  readonly evidence: readonly number[]
}

/** Finds the first time at which a member's `size` fell below FREED times its earlier value; null if there is none. */
function fallOf(
  history: History,
  member: string,
  size: (stretch: EtcdStretch) => number,
): Fall | null {
  const told = history.etcd(member).filter(({ memberId }) => memberId !== null)
  let before = told[0]
  let last = told[0]
  for (const after of told) {
    if (!before || size(after) > size(before)) before = after
    // Remembers the last sample with the old size. After a compaction, the size may fall only some samples later.
    if (!last || size(after) >= size(before) * FREED) {
      last = after
      continue
    }
    const evidence = [...before.evidence.slice(-1), ...after.evidence.slice(0, 1)]
    const sizes = { from: size(before), to: size(after) }
    return { member, fullUntil: last.to, ms: after.from, ...sizes, leader: last.leader, evidence }
  }
  return null
}

function falls(history: History, size: (stretch: EtcdStretch) => number) {
  const found = MEMBERS.map((member) => fallOf(history, member, size))
  return {
    done: found.filter((each) => each !== null),
    missing: MEMBERS.filter((_, i) => found[i] === null),
  }
}

const inUse = ({ inUseBytes }: EtcdStretch): number => inUseBytes
const fileSize = ({ dbBytes }: EtcdStretch): number => dbBytes

/**
 * Evidence of a compaction, from each member that shows one. During the alarm, a member shows it by the field
 * `compacted`. After the next write, the member's size in use is smaller, too.
 */
function compactions(history: History): (readonly number[])[] {
  const forgetful = MEMBERS.flatMap(
    (member) => history.etcd(member).find((told) => told.compacted) ?? [],
  )
  return [...forgetful, ...falls(history, inUse).done].map(({ evidence }) => evidence)
}

function compacted(context: GraderContext): Verdict {
  const proofs = compactions(context.history)
  if (proofs.length > 0) {
    return pass(
      'The history is compacted. The files stay the same size until they are defragmented.',
      proofs.flat(),
    )
  }
  return (
    unobservable(context, ['etcd']) ??
    fail('not-compacted', 'All members still have the full history of every object. Compact it.')
  )
}

function defragmented(context: GraderContext): Verdict {
  const { done, missing } = falls(context.history, fileSize)
  const [first] = done
  if (first && missing.length === 0) {
    return pass(
      `All three files were rewritten, from ${mib(first.from)} to ${mib(first.to)}.`,
      done.flatMap(({ evidence }) => evidence),
    )
  }
  const blind = unobservable(context, ['etcd'])
  if (blind) return blind
  return compactions(context.history).length === 0
    ? fail(
        'nothing-to-free',
        'The files are full of history that has not been compacted. Compact the history first: defragmentation only reclaims space that compaction has freed.',
      )
    : fail(
        'not-defragmented',
        `The files on ${missing.join(', ')} contain free space but have not shrunk. Defragment these members.`,
        done.flatMap(({ evidence }) => evidence),
      )
}

function leaderLast(context: GraderContext): Verdict {
  const { done, missing } = falls(context.history, fileSize)
  const order = [...done].sort((a, b) => a.ms - b.ms)
  const [first] = order
  const evidence = order.flatMap((each) => each.evidence)
  if (!first || missing.length > 0) {
    const leader = first?.leader
    return first && first.member === leader
      ? leaderFirst(leader, evidence)
      : (unobservable(context, ['etcd']) ??
          fail(
            'not-all-yet',
            `These members have not been defragmented yet: ${missing.join(', ')}.`,
            evidence,
          ))
  }
  const names = order.map(({ member }) => member).join(', then ')
  const ofLeader = order.find(({ member, leader }) => member === leader)
  if (!ofLeader)
    return pass(
      `Defragmented in this order: ${names}. No member was the leader while it was being defragmented.`,
      evidence,
    )
  const { leader } = ofLeader
  const others = order.filter((each) => each !== ofLeader)
  if (others.some(({ fullUntil }) => fullUntil >= ofLeader.ms)) return leaderFirst(leader, evidence)
  return others.every(({ ms }) => ms <= ofLeader.fullUntil)
    ? pass(`Defragmented in this order: ${names}. The leader ${leader} came last.`, evidence)
    : fail(
        'all-at-once',
        'The members were defragmented all at once. A member is blocked while it is being defragmented, so with large files the whole cluster would stall for seconds. Check each member before you defragment the next one.',
        evidence,
      )
}

function leaderFirst(leader: string | null, evidence: readonly number[]): Verdict {
  return fail(
    'leader-first',
    `${leader} was the leader and was defragmented before the others. Defragmenting the leader stalls writes and can trigger an election. Run lab reset and defragment the leader last.`,
    evidence,
  )
}

function writable(context: GraderContext): Verdict {
  const { history } = context
  const now = MEMBERS.map((member) => history.etcd(member).at(-1))
  const alarmed = now.some((stretch) => stretch?.alarms.includes('NOSPACE'))
  const evidence = now.flatMap((stretch) => stretch?.evidence.slice(-1) ?? [])
  // The file sizes are checked even if the alarm is off. Learners can disarm the alarm without freeing space, and small
  // writes may still find room in a full file for a while.
  const { done, missing: full } = falls(history, fileSize)
  if (full.length > 0) {
    return fail(
      'still-full',
      `The NOSPACE alarm is ${alarmed ? 'on' : 'off'}, and the files on ${full.join(', ')} have not shrunk. Compact the history and defragment these members.`,
      evidence,
    )
  }
  if (alarmed) {
    return fail(
      'not-disarmed',
      'There is free space again, but the NOSPACE alarm is still on. Disarm it, because it never clears on its own.',
      evidence,
    )
  }
  const window = { from: Math.max(...done.map(({ ms }) => ms)), to: context.now() }
  const writes = successes(history.api('lb', 'write'))
  return judge(holdsFor(writes, WRITABLE_FOR_MS, window, history.gaps('api'), history.pauses()), {
    yes: (held) =>
      pass(
        `There is no alarm, and writes through the load balancer have succeeded for ${seconds(held.to - held.from)} s.`,
      ),
    no: () =>
      unobservable(context, ['etcd']) ??
      fail(
        'not-writable-yet',
        `The alarm is off. Writes must now succeed for ${seconds(WRITABLE_FOR_MS)} s.`,
      ),
  })
}

function mib(bytes: number): string {
  return `${(bytes / 2 ** 20).toFixed(1)} MiB`
}
