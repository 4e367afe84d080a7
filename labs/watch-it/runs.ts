/**
 * The three recorded runs, and the tests for `promtool test rules` that are made of them. `record/record.sh` has
 * written `runs.json`.
 */
import recorded from './runs.json' with { type: 'json' }

export const ALERT = 'NoSchedulerLeads'
export const RULE_FILE = '/home/learner/no-leader.yml'
export const FIRING = `ALERTS{alertname="${ALERT}", alertstate="firing"}`

export type RunName = 'rest' | 'deployment' | 'failover'
export const RUN_NAMES: readonly RunName[] = ['rest', 'deployment', 'failover']

export interface Series {
  /** The metric with its labels, as PromQL writes it. */
  readonly series: string
  /** One sample per step, separated by spaces. `_` means that the process did not answer. */
  readonly values: string
}
export type Run = readonly Series[]

export const RUNS: Readonly<Record<RunName, Run>> = recorded.runs
export const STEP_SECONDS: number = recorded.stepSeconds

const stepsOf = (run: Run): number => run[0]?.values.split(' ').length ?? 0

/** The longest period in which no scheduler reported that it leads: its first step, and its number of steps. */
export function longestGap(run: Run): { readonly first: number; readonly steps: number } {
  const schedulers = run
    .filter(({ series }) => /^leader_election_master_status.*job="scheduler"/.test(series))
    .map(({ values }) => values.split(' '))
  let longest = { first: 0, steps: 0 }
  let steps = 0
  for (let step = 0; step < stepsOf(run); step++) {
    steps = schedulers.some((values) => values[step] === '1') ? 0 : steps + 1
    if (steps > longest.steps) longest = { first: step - steps + 1, steps }
  }
  return longest
}

/** A test file in which the alert must fire while no scheduler leads in a failover, and not in the other runs. */
export function testFile(name: RunName, runs: readonly Run[] = [RUNS[name]]): string {
  return `# Samples that Prometheus collected in a lab like this one, every ${STEP_SECONDS} s.
# "stale" and "_" mean that the process did not answer.
rule_files: [${RULE_FILE}]
evaluation_interval: ${STEP_SECONDS}s
tests:
${runs.map((run) => testOf(name, run)).join('')}`
}

function testOf(name: RunName, run: Run): string {
  const { first, steps } = longestGap(run)
  const expectations =
    name === 'failover'
      ? silent(first - 1) + firing(first, first + steps - 1)
      : silent(stepsOf(run) - 1)
  return `  - name: ${name}
    interval: ${STEP_SECONDS}s
    input_series:
${run.map(inputOf).join('')}    promql_expr_test:
${expectations}`
}

/** Prometheus marks a series as stale at the first scrape that fails. Without that mark, its last value would remain. */
function inputOf({ series, values }: Series): string {
  return `      - series: ${series}\n        values: ${values.replace(/(?<=\d) _/g, ' stale')}\n`
}

const silent = (last: number): string => `      # The alert must not have fired until now.
${firedBetween(0, last)}        exp_samples: []\n`

const firing = (first: number, last: number): string =>
  `      # The alert must have fired while no scheduler led.
${firedBetween(first, last)}        exp_samples: [{ labels: '{}', value: 1 }]\n`

/** The range begins between two steps, because only Prometheus 2 includes a sample at the very start of a range. */
function firedBetween(first: number, last: number): string {
  const range = (last - first) * STEP_SECONDS + 1
  return `      - eval_time: ${last * STEP_SECONDS}s
        expr: group(count_over_time(${FIRING}[${range}s]))\n`
}
