/** Tests the learner's alert rule against the three recorded runs, with the real `promtool test rules`. */
import {
  type GraderContext,
  type Verdict,
  error,
  fail,
  pass,
  unanswered,
} from '../../src/grading/index.ts'
import { CONTROL_PLANES } from '../../labs/watch-it/monitoring.ts'
import {
  ALERT,
  RULE_FILE,
  RUNS,
  RUN_NAMES,
  type Run,
  type RunName,
  STEP_SECONDS,
  longestGap,
  testFile,
} from '../../labs/watch-it/runs.ts'

/** The tests are an argument, because the learner can change the copies in the home folder. */
const TEST = 'printf %s "$1" | promtool test rules /dev/stdin 2>&1'
/** A longer file is not a single rule. Only this much of it is compared to notice a change. */
const RULE_BYTES = 65_536
/** How much of a message of promtool a verdict repeats. */
const MESSAGE_CHARACTERS = 300
/** By how many steps the two variants of each run begin later. No two of them have their events at the same time. */
const DELAYS = [37, 83] as const

interface Trial {
  readonly tests: string
  /** The verdict if the rule does not behave as the tests expect. */
  readonly wrong: Verdict
}

/** The last rule of each lab, and the verdicts of its trials so far. Keyed by the `sightings` that all gradings share. */
const tried = new WeakMap<object, { readonly rule: string; readonly verdicts: Verdict[] }>()

export async function ruleFitsRuns(context: GraderContext): Promise<Verdict> {
  const { query, signal, sightings } = context
  const read = await query.exec('workstation', ['head', `-c${RULE_BYTES}`, RULE_FILE], signal)
  if (!read.ok) return unanswered(read)
  const rule = read.value.stdout
  if (!rule.includes(ALERT))
    return fail('no-rule', `There is no alert named ${ALERT} in ~/no-leader.yml. Write it there.`)
  const before = tried.get(sightings)
  const verdicts = before?.rule === rule ? before.verdicts : []
  tried.set(sightings, { rule, verdicts })
  // On a busy machine, the time of one check may not be enough for all trials. The next check then continues.
  for (const [i, trial] of trials().entries()) {
    const verdict = verdicts[i] ?? (await attempt(context, trial))
    if (verdict.status !== 'error') verdicts[i] = verdict
    if (verdict.status !== 'pass') return verdict
  }
  return pass(
    `The alert fired during the failover, which left no leader for ${gapOf('failover')} s. It stayed silent at rest and during the deployment, where the gap was ${gapOf('deployment')} s.`,
  )
}

const gapOf = (name: RunName): number => longestGap(RUNS[name]).steps * STEP_SECONDS

/** First the runs as they were recorded, then their variants. */
function trials(): readonly Trial[] {
  const wrong: Record<RunName, Verdict> = {
    rest: fail(
      'fires-at-rest',
      'Your alert fired in the "rest" run, although there was a leader throughout. It must stay silent in that run.',
    ),
    deployment: fail(
      'fires-in-deployment',
      `Your alert fired in the "deployment" run, where the schedulers restarted and had no leader for at most ${gapOf('deployment')} s. It must stay silent in that run.`,
    ),
    failover: fail(
      'wrong-in-failover',
      `In the "failover" run, there was no leader for ${gapOf('failover')} s. Your alert must fire during that gap, but it fired too early, too late or not at all.`,
    ),
  }
  return [
    ...RUN_NAMES.map((name) => ({ tests: testFile(name), wrong: wrong[name] })),
    ...RUN_NAMES.map((name) => ({
      tests: testFile(
        name,
        DELAYS.map((steps, i) => variant(RUNS[name], steps, i + 1)),
      ),
      wrong: fail(
        'fits-only-recording',
        `Your alert passes the recordings, but fails if the "${name}" run happens later and on other nodes. Make it independent of times and node names.`,
      ),
    })),
  ]
}

/** The same run after `steps` more steps at rest, with each node's name moved on by `turn` places. */
function variant(run: Run, steps: number, turn: number): Run {
  const renamed = (node: string): string => {
    const place = CONTROL_PLANES.findIndex((each) => each === node)
    return CONTROL_PLANES[(place + turn) % CONTROL_PLANES.length] ?? node
  }
  return run.map(({ series, values }) => ({
    series: series.replace(/cp-\d/, renamed),
    values: values.slice(0, values.indexOf(' ') + 1).repeat(steps) + values,
  }))
}

async function attempt({ query, signal }: GraderContext, trial: Trial): Promise<Verdict> {
  const result = await query.exec('workstation', ['sh', '-c', TEST, 'test', trial.tests], signal)
  if (!result.ok) return unanswered(result)
  const { exitCode, stdout } = result.value
  if (exitCode === 0) return pass('The alert behaved as expected.')
  const [, complaint] = stdout.replace(/\s+/g, ' ').split('FAILED:')
  if (complaint === undefined)
    return error('promtool-failed', `promtool exited without a result: ${shortened(stdout)}`)
  // promtool prints `exp:` and `got:` only if it could evaluate the rule.
  return / exp: ?.* got: ?/.test(complaint)
    ? trial.wrong
    : fail('rule-invalid', `Correct ~/no-leader.yml. promtool reports: ${shortened(complaint)}`)
}

const shortened = (text: string): string => text.trim().slice(0, MESSAGE_CHARACTERS)
