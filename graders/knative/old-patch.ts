/**
 * Checks that the old key `enabledComponents` no longer has an effect. The learner leaves the controller out of that
 * list, restarts the controller, and sees that it still acquires all its leases.
 */
import {
  type GraderContext,
  type Verdict,
  unobservable,
  fail,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { ELECTION_CONFIG, type ElectionConfig, writtenAt } from './election-config.ts'
import { RECONCILERS, controllerRuns, controllerTurns, linesOf } from './elections.ts'

const KEY = 'enabledComponents'
/** A rollout has stopped all old controllers at most this long after the first new one started, in ms. */
const ROLLOUT_MS = 15_000

/** Judges the task `old-patch`. Codes: `no-patch`, `names-the-controller`, `not-restarted`, `not-held-yet`. */
export async function oldPatch(context: GraderContext): Promise<Verdict> {
  const { history, query, signal } = context
  const found = await query.get<ElectionConfig>(ELECTION_CONFIG, signal)
  if (!found.ok && found.status !== 404) return unanswered(found)
  const value = found.ok ? found.value.data?.[KEY] : undefined
  if (!found.ok || value === undefined) {
    return fail(
      'no-patch',
      `config-leader-election has no ${KEY} key. Add it, and leave the controller out of the list.`,
    )
  }
  if (/\bcontroller\b/.test(value)) {
    return fail(
      'names-the-controller',
      `${KEY} is "${value}", which includes the controller. Leave the controller out of the list.`,
    )
  }
  const blind = unobservable(context, ['leases', 'processes'])
  if (blind) return blind
  const patchedMs = history.msOf(writtenAt(found.value, [KEY]))
  const started = controllerRuns(history).filter(({ run }) => (run.startMs ?? 0) >= patchedMs)
  if (started.length === 0) {
    return fail(
      'not-restarted',
      `${KEY} is "${value}", but no controller has started since this value was written. Restart the controllers.`,
    )
  }
  const turns = controllerTurns(history)
  const restartedMs = Math.min(...started.map(({ run }) => run.startMs ?? Infinity))
  const isOver = context.now() - restartedMs > ROLLOUT_MS
  const older = turns
    .flatMap((of) => of.at(-1) ?? [])
    .find(({ run, holding }) => {
      const lives = run !== null && run.exitMs === null && holding.untilMs === null
      const stays = isOver || holding.acquiredMs >= patchedMs
      return lives && stays && (run.startMs ?? 0) < patchedMs
    })
  if (older) {
    return fail(
      'not-restarted',
      `${older.holding.node} holds Leases, but it started before the patch and has not read the new value. Restart all controllers.`,
      linesOf([older]),
    )
  }
  // Several controllers may have started, and share the leases. So a lease counts if any of them has held it.
  const held = turns.flatMap(
    (of) => of.find((turn) => started.some(({ run }) => run === turn.run)) ?? [],
  )
  if (held.length >= RECONCILERS) {
    const holders = [...new Set(held.map(({ holding }) => holding.node))].join(' and ')
    return pass(
      `${KEY} is "${value}" and does not include the controller. ${holders} started after this change and still acquired ${held.length} Leases.`,
      linesOf(held),
    )
  }
  return fail(
    'not-held-yet',
    `${started.map(({ pod }) => pod).join(', ')} started after the patch. Leases acquired so far: ${held.length} of ${RECONCILERS}.`,
    started.flatMap(({ run }) => run.evidence),
  )
}
