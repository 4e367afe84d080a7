/** Judges a repair: the program that failed runs again, and the whole cluster works, including its standbys. */
import { PROGRAMS } from '../../labs/drills/failures.ts'
import { clusterWorks, notWorking } from '../../labs/drills/health.ts'
import { STABLE_MS } from '../../labs/drills/limits.ts'
import {
  type GraderContext,
  type Run,
  type Verdict,
  error,
  fail,
  holdsFor,
  listed,
  pass,
  seconds,
  unanswered,
  unobservable,
} from '../../src/grading/index.ts'
import { takesPart } from '../broken-election/takes-part.ts'
import type { Drill } from './drill.ts'

const SOURCES = ['processes', 'leases', 'nodes', 'pods', 'api/lb/write', 'app/web']
const sightingOf = ({ number }: Drill): string => `drill ${number} is over`

/** When the cluster began to work again; undefined until the repair has passed. */
export function overMs({ sightings }: GraderContext, drill: Drill): number | undefined {
  return sightings.get(sightingOf(drill))?.from
}

export async function repaired(context: GraderContext, drill: Drill): Promise<Verdict> {
  const { history } = context
  const { node, part, sinceMs } = drill
  const over = overMs(context, drill)
  if (over !== undefined) return passed(drill, over)

  const now = context.now()
  const run = history.processes({ node, component: PROGRAMS[part] }).at(-1)
  const startMs = run?.startMs ?? -Infinity
  // A program that cannot start runs for a moment again and again. No verdict about it may name it.
  if (!run || startMs < sinceMs || run.exitMs !== null || now - startMs < STABLE_MS) {
    return (
      unobservable(context, ['processes']) ??
      fail(
        'not-repaired',
        'The failed component is not running yet. Find the root cause and fix it.',
      )
    )
  }
  const { holding, gaps } = clusterWorks(history)
  const stable = holdsFor(holding, STABLE_MS, { from: startMs, to: now }, gaps)
  if (stable.seen !== 'yes') return unobservable(context, SOURCES) ?? notHealthy(context)

  if (part === 'scheduler' || part === 'controller-manager') {
    const candidate = await takesPart(context, run)
    if (candidate.status !== 'pass') return candidate
  }
  const dropped = await settingDropped(context, drill, run)
  if (dropped) return dropped
  context.sightings.set(sightingOf(drill), { from: stable.value.from, to: context.now() })
  return passed(drill, stable.value.from)
}

/**
 * Deleting a misspelt line lets the component start, too. But an API server without `--allow-privileged` refuses
 * privileged Pods, and no health check shows that. The verdict does not name the setting, which is the diagnosis.
 */
async function settingDropped(
  { query, signal }: GraderContext,
  { part, cause }: Drill,
  { node, pid }: Run,
): Promise<Verdict | null> {
  if (!cause.misspelt) return null
  const settings = part === 'balancer' ? cause.file : `/proc/${pid}/cmdline`
  const found = await query.exec(
    node,
    ['grep', '-qa', `^[^#]*${cause.misspelt.right}`, settings],
    signal,
  )
  if (!found.ok) return unanswered(found)
  if (found.value.exitCode === 0) return null
  return found.value.exitCode === 1
    ? fail(
        'setting-dropped',
        'The failed component is running again, but without the setting that was misspelt. Put the setting back, with the correct spelling.',
      )
    : error('not-observed', 'The settings of the failed component could not be read.')
}

function notHealthy(context: GraderContext): Verdict {
  const missing = notWorking(context.history, context.now())
  const rest =
    missing.length > 0
      ? `the cluster still needs ${listed(missing)}`
      : `the whole cluster must stay healthy for ${STABLE_MS / 1000} s`
  return fail('not-healthy-yet', `The failed component is running again, but ${rest}.`)
}

function passed({ part, node, sinceMs, evidence }: Drill, over: number): Verdict {
  return pass(
    `${PROGRAMS[part]} on ${node} has recovered. The whole cluster was healthy ${seconds(over - sinceMs)} s after the failure.`,
    evidence,
  )
}
