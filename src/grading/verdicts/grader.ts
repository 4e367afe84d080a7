import { type Verdict, error, fail } from './verdict.ts'
import type { Interval } from '../history/interval.ts'
import { interruptible, isHeldUp } from '../session/interruptible.ts'
import { CHECK_LIMIT_MS, HOLD_LIMIT_MS } from '../limits.ts'
import type { GraderContext, Check, LiveQuery } from './check.ts'
import { withKnownCause } from './known-cause.ts'
import type { ModeMemory } from '../checks/mode-memory.ts'
/** The context that a run gives to every check; the other fields belong to a single grading. */
export type RunContext = Omit<GraderContext, 'signal' | 'sightings' | 'memory'>
/**
 * How the verdict of a task results from many gradings (about one per second):
 * `edge`: a task that has passed stays passed. This is the default, and right for checks that read the history.
 * `level`: the check must pass now.
 * `window`: the check must have passed at every grading for `forMs`.
 * `sequence`: several steps must be done, one after another. `inSteps` creates such a check.
 * `during`: a condition must hold during a period. `invariant` creates such a check.
 * `latest`: the present verdict is shown, but points that were earned stay. This is for tests that can be repeated.
 */
export type TaskCheck =
  | Check
  | { readonly mode: 'edge' | 'level' | 'sequence' | 'during' | 'latest'; readonly check: Check }
  | { readonly mode: 'window'; readonly forMs: number; readonly check: Check }

export interface Grader {
  /** The lab's id. */
  readonly lab: string
  readonly tasks: Readonly<Record<string, TaskCheck>>
}

export interface GradedTask {
  readonly id: string
  readonly verdict: Verdict
}

/** Defines what graders/<lab>.ts exports as `grader`. */
export function defineGrader(grader: Grader): Grader {
  return grader
}

export interface GradeOptions {
  /** Ids of the tasks to grade. If absent, all tasks are graded. */
  readonly tasks?: readonly string[]
  readonly limitMs?: number
  /** How long a check may compute without a break. */
  readonly holdMs?: number
  /** What earlier gradings of the run have stored. If absent, the grading begins with an empty memory. */
  readonly memory?: GradingMemory
  /** Ends the checks as if `limitMs` were over. A replay has a clock of its own. */
  readonly timeUp?: AbortSignal
}

/** What the gradings of a run remember until a reset. */
export interface GradingMemory {
  readonly sightings: Map<string, Interval>
  readonly modes: Map<string, ModeMemory>
}

export function emptyMemory(): GradingMemory {
  return { sightings: new Map(), modes: new Map() }
}

/**
 * Runs each task's check once, one after another. If a check throws, takes longer than `limitMs`, queries something
 * that does not exist or does not return a verdict, only that task gets an `error`, which names the grader's file.
 */
export async function grade(
  grader: Grader,
  context: RunContext,
  options: GradeOptions = {},
): Promise<GradedTask[]> {
  const { limitMs = CHECK_LIMIT_MS, holdMs = HOLD_LIMIT_MS, memory = emptyMemory() } = options
  const setting = { limitMs, holdMs, memory, timeUp: options.timeUp }
  const graded: GradedTask[] = []
  for (const id of options.tasks ?? context.spec.tasks.map((task) => task.id)) {
    graded.push({ id, verdict: await gradeTask(grader, id, context, setting) })
  }
  return graded
}

async function gradeTask(
  grader: Grader,
  id: string,
  context: RunContext,
  {
    limitMs,
    holdMs,
    memory,
    timeUp,
  }: { limitMs: number; holdMs: number; memory: GradingMemory; timeUp: AbortSignal | undefined },
): Promise<Verdict> {
  const file = `graders/${grader.lab}.ts`
  const check = grader.tasks[id]
  if (!check) return error('no-grader', `${file} has no check for the task ${id}.`)
  if (context.history.readyMs === null) {
    return fail('lab-not-ready', 'The lab is still starting. Tasks are graded once it is ready.')
  }
  const mode = memory.modes.get(id) ?? { reached: [], stretch: null }
  memory.modes.set(id, mode)
  const time = new AbortController()
  timeUp?.addEventListener('abort', () => time.abort(new Error('time is up')))
  const kept = { sightings: memory.sightings, memory: mode }
  const run = typeof check === 'function' ? check : check.check
  const query = boundTo(context.query, time.signal)
  try {
    const verdict = await Promise.race([
      // Wrapped in a promise, so that a synchronous throw is caught in the same place.
      Promise.resolve().then(() =>
        interruptible(() => run({ ...context, ...kept, query, signal: time.signal }), holdMs),
      ),
      rejectAfter(limitMs, time),
    ])
    const max = context.spec.tasks?.find((task) => task.id === id)?.points ?? Infinity
    const odd = oddity(verdict, max)
    if (odd !== null) return error('bad-verdict', `${file}: the check of ${id} ${odd}.`)
    return withKnownCause(verdict, context.history)
  } catch (cause) {
    const held = isHeldUp(cause)
    if (held || time.signal.aborted) {
      const limit = held ? holdMs : limitMs
      return error(
        'grader-timeout',
        `${file}: the check of ${id} did not end within ${limit / 1000} s.`,
      )
    }
    const reason = cause instanceof Error ? cause.message : String(cause)
    return error('grader-threw', `${file}: the check of ${id} threw: ${reason}`)
  } finally {
    time.abort(new Error('the check is over'))
  }
}

/** Ends all queries of a check when the check's time is up, whether or not the check passes a signal of its own. */
function boundTo(query: LiveQuery, time: AbortSignal): LiveQuery {
  const bound = (signal: AbortSignal | undefined): AbortSignal =>
    signal && signal !== time ? AbortSignal.any([signal, time]) : time
  return {
    get: (path, signal) => query.get(path, bound(signal)),
    exec: (node, argv, signal) => query.exec(node, argv, bound(signal)),
    getText: (node, path, signal) => query.getText(node, path, bound(signal)),
    servedCertificate: (node, port, signal) => query.servedCertificate(node, port, bound(signal)),
  }
}

/** What is wrong with the value that a check returned; null if it is a verdict. */
function oddity(verdict: unknown, max: number): string | null {
  if (typeof verdict !== 'object' || verdict === null) return 'returned no verdict'
  const { status, code, message, points } = verdict as Partial<Verdict>
  if (status !== 'pass' && status !== 'fail' && status !== 'error')
    return 'returned a verdict without a status'
  if (!code || !message) return 'returned a verdict without a code or a message'
  const sound = points === undefined || (Number.isFinite(points) && points >= 0 && points <= max)
  return sound ? null : `gives ${points} points, but only 0 to ${max} are possible`
}

function rejectAfter(limitMs: number, time: AbortController): Promise<never> {
  return new Promise((_, reject) => {
    const timer = setTimeout(() => time.abort(new Error('time is up')), limitMs)
    time.signal.addEventListener('abort', () => {
      clearTimeout(timer)
      reject(new Error('time is up'))
    })
  })
}

/** The verdict if the API could not be queried: there is no status, or one that does not answer the question. */
export function unanswered(observed: {
  readonly status?: number
  readonly reason: string
}): Verdict {
  const status = observed.status === undefined ? '' : ` (HTTP ${observed.status})`
  return error('not-observed', `The API could not be queried: ${observed.reason}${status}.`)
}
