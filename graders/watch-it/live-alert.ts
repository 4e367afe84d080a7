/** Compares the times at which the lab's Prometheus fired the learner's alert with the failovers in the evidence. */
import {
  type GraderContext,
  type Verdict,
  error,
  fail,
  leaderlessPeriods,
  pass,
  seconds,
  unanswered,
  unobservable,
} from '../../src/grading/index.ts'
import { PROMETHEUS_URL } from '../../labs/watch-it/monitoring.ts'
import { ALERT, FIRING } from '../../labs/watch-it/runs.ts'

/** Prints two lines: the loaded rules, and each recent evaluation at which the alert was firing. */
const ASK = [
  ...['curl', '-qsf', '-w', '\\n', `${PROMETHEUS_URL}/api/v1/rules`],
  `${PROMETHEUS_URL}/api/v1/query?query=${encodeURIComponent(`${FIRING}[10m]`)}`,
]
const ASK_STATUS = ['curl', '-qsf', `${PROMETHEUS_URL}/api/v1/status/runtimeinfo`]
/** curl's exit status if it cannot connect. */
const REFUSED = 7
/** How long Prometheus may take to notice a change, in ms: one scrape, one evaluation, and some reserve. */
const NOTICED_WITHIN_MS = 6_000

interface Rules {
  readonly data: { readonly groups: readonly { readonly rules: readonly Rule[] }[] }
}
interface Rule {
  readonly name: string
  readonly state?: 'inactive' | 'pending' | 'firing'
}
interface Samples {
  /** Each value begins with its time, in seconds since 1970. */
  readonly data: { readonly result: readonly { readonly values: readonly [number, string][] }[] }
}
interface Status {
  /** When Prometheus last loaded its rules, rounded down to a whole second. */
  readonly data: { readonly lastConfigTime: string }
}

const silent = (): Verdict => error('prometheus-silent', 'Prometheus on lb-1 did not respond.')

export async function firedLive(context: GraderContext): Promise<Verdict> {
  const { history, query, signal } = context
  const asked = await query.exec('workstation', ASK, signal)
  if (!asked.ok) return unanswered(asked)
  if (asked.value.exitCode === REFUSED)
    return fail(
      'prometheus-down',
      'Prometheus on lb-1 is not accepting connections. Start it again.',
    )
  const [rules, samples] = asked.value.stdout.split('\n').filter(Boolean)
  if (asked.value.exitCode !== 0 || rules === undefined || samples === undefined) return silent()
  const rule = (JSON.parse(rules) as Rules).data.groups
    .flatMap((group) => group.rules)
    .find(({ name }) => name === ALERT)
  if (!rule)
    return fail(
      'not-loaded',
      `Prometheus has no alert named ${ALERT}. Copy your rule to lb-1 and reload Prometheus.`,
    )
  const firingMs = (JSON.parse(samples) as Samples).data.result
    .flatMap(({ values }) => values)
    .map(([time]) => history.msOf(new Date(time * 1000).toISOString()))
    .sort((a, b) => a - b)
  const verdict = await compare(context, rule, firingMs)
  return verdict.status === 'pass'
    ? verdict
    : (unobservable(context, ['leases', 'processes']) ?? verdict)
}

async function compare(
  context: GraderContext,
  rule: Rule,
  firingMs: readonly number[],
): Promise<Verdict> {
  const { history, query, signal } = context
  const firstIn = (from: number, to: number) => firingMs.find((ms) => from <= ms && ms <= to)
  const fired = leaderlessPeriods(history, 'kube-scheduler').flatMap((gap) => {
    const ms = firstIn(gap.from, gap.to + NOTICED_WITHIN_MS)
    return ms === undefined ? [] : [{ gap, ms }]
  })
  if (fired.length === 0)
    return fail(
      'not-fired-yet',
      'Your alert is loaded but has not fired during a failover yet. Kill the active scheduler and wait.',
    )
  const good = fired.findLast(
    ({ gap }) => firstIn(gap.from - NOTICED_WITHIN_MS, gap.from) === undefined,
  )
  if (!good)
    return fail(
      'fired-before',
      'Your alert was already firing while there was still a leader. Correct the rule, load it again, and trigger another failover.',
    )
  const { gap, ms } = good
  if (gap.next === null || rule.state === 'firing')
    return fail(
      'still-firing',
      'Your alert has fired. Wait for another scheduler to take over and the alert to resolve.',
      gap.evidence,
    )
  if (firstIn(gap.to - NOTICED_WITHIN_MS, gap.to + NOTICED_WITHIN_MS) === undefined)
    return fail(
      'resolved-early',
      'Your alert fired, but resolved while there was still no leader. It must keep firing until the takeover. Correct the rule, load it again, and trigger another failover.',
      gap.evidence,
    )
  const status = await query.exec('workstation', ASK_STATUS, signal)
  if (!status.ok) return unanswered(status)
  if (status.value.exitCode !== 0) return silent()
  // Replacing a rule ends its alert, too, even if the rule would have fired forever.
  if (history.msOf((JSON.parse(status.value.stdout) as Status).data.lastConfigTime) > ms)
    return fail(
      'loaded-afterwards',
      'Prometheus loaded its rules again after your alert had fired, so the current rule is untested. Kill the active scheduler again.',
      gap.evidence,
    )
  return pass(
    `The schedulers had no leader for ${seconds(gap.to - gap.from)} s. Your alert fired after ${seconds(ms - gap.from)} s and resolved after the takeover.`,
    gap.evidence,
  )
}
