/** Lists what was done to the cluster, by whom, and which of the learner's changes were followed by an interruption. */
import { someOf } from '../../lib/words.ts'
import type { Actor } from '../../wire/lab/evidence.ts'
import { FAULTS, FAULT_KINDS, REPAIRS } from '../../wire/lab/faults.ts'
import { seenEffect } from '../../wire/lab/seen-faults.ts'
import { type Attempt, type LineOf, isIn, linesOf } from './attempt.ts'
import { type Change, mayBeLearners } from './change.ts'
import { editChanges } from './edit-changes.ts'
import type { Author, Setback } from './facts.ts'
import { interruptionsOf } from './harm.ts'
import {
  FOLLOWS_MS,
  LAB_FIRST_MS,
  NEAR_LAB_MS,
  SAME_CHANGE_MS,
  SEEN_LATE_MS,
  SENT_BEFORE_MS,
} from './limits.ts'
import { objectChanges } from './object-changes.ts'
import { processChanges } from './process-changes.ts'
import { stepChanges } from './step-changes.ts'
import type { Work } from './work.ts'

const AUTHORS: Readonly<Record<Actor, Author>> = {
  learner: 'learner',
  instructor: 'instructor',
  schedule: 'lab',
  setup: 'lab',
}

/** Oldest first. What the set-up did is left out. */
export function changesOf(attempt: Attempt): Change[] {
  const actions = labActions(attempt)
  const attributed = (change: Change, lateMs = 0): Change => {
    const isNear = ({ ms, node }: Action): boolean =>
      (node === undefined || lateMs > 0 || node === (change.node ?? 'workstation')) &&
      change.ms >= ms - NEAR_LAB_MS &&
      change.ms <= ms + NEAR_LAB_MS + lateMs
    return change.by === 'unknown' && actions.some(isNear)
      ? { ...change, by: 'probably-lab' }
      : change
  }
  const all = [
    ...stepChanges(attempt),
    ...linesOf(attempt, 'fault').map((line) => attributed(faultChange(line), SEEN_LATE_MS)),
    ...[...processChanges(attempt), ...objectChanges(attempt), ...editChanges(attempt)].map(
      (each) => attributed(each),
    ),
  ]
  const own = all.filter(({ ms }) => isIn(attempt, ms))
  return grouped(own.sort((a, b) => a.ms - b.ms || a.line - b.line))
}

function faultChange(line: LineOf<'fault'>): Change {
  const { fault, phase, target, from, by, seat, seen, ms, n } = line
  const repair = FAULTS.find((each) => REPAIRS[each] === fault)
  const { effect } = FAULT_KINDS[phase === 'end' ? (repair ?? fault) : fault]
  const what = from ? `${effect} (towards ${from.join(' and ')})` : effect
  const change = { ms, line: n, subject: target, what, form: 'clause' } as const
  // The recorder assumes that a fault which it finds on a node is the learner's, but a director can make one, too.
  if (seen) return { ...change, what: seenEffect(seen, line), by: 'unknown' }
  return { ...change, by: AUTHORS[by], ...(seat && { seat }) }
}

/** Something that the set-up, the director or an instructor did. Without `node`, it may have changed anything. */
interface Action {
  readonly ms: number
  readonly node?: string
}

const READS = /^(get|cat|--dry-run.*)$/

function labActions(attempt: Attempt): Action[] {
  const commands = linesOf(attempt, 'command')
    .filter(
      ({ by, argv }) =>
        (by === 'setup' || by === 'schedule') && !argv.some((word) => READS.test(word)),
    )
    .map(({ ms, node, argv }) => ({ ms, node: argv.includes('kubectl') ? 'workstation' : node }))
  const faults = linesOf(attempt, 'fault')
    .filter(({ by }) => by !== 'learner')
    .map(({ ms, target }) => ({ ms, node: target.replace(/\/.*/, '') }))
  return [...commands, ...faults]
}

/** Combines a change that was made to several things at once. */
function grouped(changes: readonly Change[]): Change[] {
  const groups: [Change, ...Change[]][] = []
  for (const change of changes) {
    const group = groups.at(-1)
    const last = group?.at(-1)
    if (
      last?.what === change.what &&
      (change.form === undefined || change.form === 'file') &&
      last.by === change.by &&
      last.seat === change.seat &&
      change.ms - last.ms <= SAME_CHANGE_MS
    )
      group?.push(change)
    else groups.push([change])
  }
  return groups.map((group) => ({
    ...group[0],
    subject: someOf([...new Set(group.map(({ subject }) => subject))]),
  }))
}

/**
 * Finds the last change before each interruption. The work must have been in a better state until then, and the lab
 * must not have acted later, or shortly before.
 */
export function setbacksOf(
  attempt: Attempt,
  changes: readonly Change[],
  all: readonly Work[],
): Map<Change, Setback[]> {
  const [setbacks, actions] = [new Map<Change, Setback[]>(), labActions(attempt)]
  const own = changes.filter(mayBeLearners)
  for (const { work, state, from, forMs } of interruptionsOf(all, attempt)) {
    const better = state === 'failed' ? [...work.good, ...work.slow] : work.good
    const change =
      own.find(
        ({ ms }) =>
          ms > from && ms <= from + SENT_BEFORE_MS && !own.some((each) => isJustBefore(each, from)),
      ) ?? own.findLast(({ ms }) => ms <= from && ms >= from - FOLLOWS_MS)
    if (!change || !better.some(({ to }) => to === from)) continue
    const quiet = { from: Math.min(change.ms, from - LAB_FIRST_MS), to: from + NEAR_LAB_MS }
    if (actions.some(({ ms }) => isIn(quiet, ms))) continue
    const setback = { work: work.name, state, afterMs: Math.max(0, from - change.ms), forMs }
    setbacks.set(change, [...(setbacks.get(change) ?? []), setback])
  }
  return setbacks
}

const isJustBefore = ({ ms }: Change, beganMs: number): boolean =>
  ms <= beganMs && ms >= beganMs - SENT_BEFORE_MS
