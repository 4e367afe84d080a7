/**
 * Checks that the controllers use the required election timers, by the ConfigMap and by the leases that they acquired.
 */
import {
  type GraderContext,
  type Verdict,
  agreed,
  unobservable,
  counted,
  fail,
  pass,
  seconds,
  unanswered,
} from '../../src/grading/index.ts'
import { ELECTION_CONFIG, type ElectionConfig, writtenAt } from './election-config.ts'
import { RECONCILERS, type Turn, controllerRuns, controllerTurns, linesOf } from './elections.ts'

/**
 * How long a lease may be free, in ms, before it is certain that no controller can take it. A standby looks at a free
 * lease at the latest after 2.2 times the default retry period.
 */
const FREE_FOR_LONG_MS = 25_000

type Timers = Readonly<Record<'lease-duration' | 'renew-deadline' | 'retry-period', number>>

/** Former names of the keys, which are still read if the new ones are missing. */
const OLD_NAMES = {
  'lease-duration': 'leaseDuration',
  'renew-deadline': 'renewDeadline',
  'retry-period': 'retryPeriod',
} as const satisfies Record<keyof Timers, string>

const SHIPPED = {
  'lease-duration': '60s',
  'renew-deadline': '40s',
  'retry-period': '10s',
} as const satisfies Record<keyof Timers, string>

/**
 * Judges the task `tuned`. `wanted` contains the required timers in seconds. Codes: `not-set`, `other-values`,
 * `not-restarted`, `nobody-leads`, `not-all-held`.
 */
export async function tuned(context: GraderContext, wanted: Timers): Promise<Verdict> {
  const { history, query, signal } = context
  const found = await query.get<ElectionConfig>(ELECTION_CONFIG, signal)
  if (!found.ok && found.status !== 404) return unanswered(found)
  const keys = Object.keys(wanted) as (keyof Timers)[]
  const written = found.ok ? (found.value.data ?? {}) : {}
  const data = Object.fromEntries(
    keys.flatMap((key) => {
      const value = written[key] ?? written[OLD_NAMES[key]]
      return value === undefined ? [] : [[key, value]]
    }),
  )
  const turns = controllerTurns(history)
  const blind = unobservable(context, ['leases', 'processes'])
  if (blind) return blind
  const last = turns.flatMap((of) => of.at(-1) ?? [])
  const held = last.filter(({ holding }) => holding.untilMs === null)
  const told = { held: held.length, said: saidOf(data, wanted) }

  const free = last.filter(({ holding }) => holding.endedBy === 'released')
  const freeMs = Math.max(...free.map(({ holding }) => context.now() - (holding.untilMs ?? 0)))
  if (free.length > 0 && freeMs > FREE_FOR_LONG_MS) {
    return fail(
      'nobody-leads',
      `${counted(free.length, 'Lease')} ${agreed(free.length, 'has', 'have')} been free for ${seconds(freeMs)} s, and no controller has taken ${agreed(free.length, 'it', 'them')}. Check the timers: config-leader-election says ${told.said}.`,
      linesOf(free),
    )
  }
  if (keys.every((key) => data[key] === undefined)) {
    return fail(
      'not-set',
      'config-leader-election sets none of the three timers, so the defaults apply. Set them.',
    )
  }
  if (keys.some((key) => secondsOf(data[key]) !== wanted[key])) {
    return fail('other-values', `config-leader-election says ${told.said}. Correct the values.`)
  }
  // A lease shows only its duration. The other two timers are in use if the controller started after the ConfigMap was
  // written.
  const writtenMs = found.ok
    ? history.msOf(writtenAt(found.value, [...keys, ...Object.values(OLD_NAMES)]))
    : 0
  const isOld = ({ holding, run }: Turn) =>
    holding.durationSeconds !== wanted['lease-duration'] || (run?.startMs ?? Infinity) < writtenMs
  const asWanted = held.filter((turn) => turn.run !== null && !isOld(turn))
  if (asWanted.length >= RECONCILERS) {
    const standby = controllerRuns(history).find(
      ({ run }) => run.exitMs === null && (run.startMs ?? Infinity) < writtenMs,
    )
    if (standby) {
      return fail(
        'not-restarted',
        `${standby.pod} started before the timers were written, so it would take over with the old ones. Restart all controllers, including standbys.`,
        standby.run.evidence,
      )
    }
    return pass(
      `${asWanted.length} Leases of ${wanted['lease-duration']} s are held by controllers that started with the new timers.`,
      linesOf(asWanted),
    )
  }
  const old = held.filter(isOld)
  const gone = old.filter(({ run }) => run !== null && run.exitMs !== null)
  if (gone.length > 0) {
    return fail(
      'not-all-held',
      `${counted(gone.length, 'Lease')} still ${agreed(gone.length, 'names', 'name')} a controller that has exited. Wait up to ${gone[0]?.holding.durationSeconds} s for the expiry.`,
      linesOf(gone),
    )
  }
  return old.length > 0
    ? fail(
        'not-restarted',
        `config-leader-election says ${told.said}, but ${counted(old.length, 'Lease')} of ${old[0]?.holding.durationSeconds} s ${agreed(old.length, 'is', 'are')} held by controllers that started before these values were written. Restart all controllers.`,
        linesOf(old),
      )
    : fail(
        'not-all-held',
        `Only ${asWanted.length} of ${RECONCILERS} Leases ${agreed(asWanted.length, 'is', 'are')} held by controllers with the new timers so far. Wait.`,
        linesOf(held),
      )
}

function saidOf(data: Readonly<Record<string, string>>, wanted: Timers): string {
  return Object.keys(wanted)
    .map((key) => `${key} ${data[key] ?? `not set (${SHIPPED[key as keyof Timers]} by default)`}`)
    .join(', ')
}

const UNIT_MS: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000, ms: 1 }
const DURATION_PART = /(\d{1,9}(?:\.\d{0,9})?|\.\d{1,9})(h|ms|m|s)/g

/** Parses a Go duration such as `15s`, `1m30s` or `2000ms`; NaN for anything else. */
function secondsOf(text = ''): number {
  if (text === '' || text.trim().replaceAll(DURATION_PART, '') !== '') return NaN
  const parts = [...text.matchAll(DURATION_PART)]
  return parts.reduce((ms, [, n, unit = '']) => ms + Number(n) * (UNIT_MS[unit] ?? NaN), 0) / 1000
}
