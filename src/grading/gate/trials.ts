/**
 * Runs a single trial of a lab: does something to the lab, and checks whether its verdicts are as expected afterwards.
 */
import { pause, poll } from '../../polling.ts'
import type { TaskResult } from '../../wire/results.ts'
import {
  BLINDED_LIMIT_MS,
  BLINDED_WATCH_MS,
  GATE_POLL_MS,
  REST_LIMIT_MS,
  REST_WATCH_MS,
  SCRIPT_LIMIT_MS,
  SOLUTION_SETTLE_LIMIT_MS,
  UNTOUCHED_WATCH_MS,
  WRONG_ATTEMPT_GLANCE_MS,
  WRONG_ATTEMPT_LIMIT_MS,
  WRONG_ATTEMPT_WATCH_MS,
} from '../limits.ts'
import { solutionOf } from './attempts.ts'
import type { Trial, WrongTrial } from './plan.ts'
import type { GateRun } from './run.ts'
import type { LoadedLab } from '../labs/loaded-lab.ts'

export interface Outcome {
  /** `fail`, `pass`, `error`, or the reason code of a wrong attempt. */
  readonly expected: string
  /** The actual result, in the same form as `expected`; `broken` if the trial itself could not be made. */
  readonly got: string
  /** `ok`, a reason code, or `task:code` of each task that was not as expected. */
  readonly code: string
  /** What a person needs to find the cause; empty if the result was as expected. */
  readonly message: string
  /** Whether the lab was at rest when the solution began. Only set if the gate has waited for that. */
  readonly atRest?: boolean
}

/** The result that a trial must have. Reports show it even if the trial could not be run. */
export function expectedOf(trial: Trial): string {
  if (trial.kind === 'wrong') return trial.attempt.code
  return { untouched: 'fail', solution: 'pass', blinded: 'error' }[trial.kind]
}

export async function tryOut(
  trial: Trial,
  lab: LoadedLab,
  run: GateRun,
  signal: AbortSignal,
): Promise<Outcome> {
  const expected = expectedOf(trial)
  switch (trial.kind) {
    case 'untouched':
      return { expected, ...(await untouched(run, signal)) }
    case 'solution': {
      const rest = trial.afterRest && { atRest: await comesToRest(run, signal) }
      return { expected, ...rest, ...(await solution(lab, run, signal)) }
    }
    case 'blinded':
      return { expected, ...(await blinded(run, signal)) }
    case 'wrong':
      return { expected, ...(await wrong(trial, run, signal)) }
  }
}

type Came = Omit<Outcome, 'expected'>

/** Watches an untouched lab. Every task must fail, and continue to fail: an error is as bad as a pass. */
async function untouched(run: GateRun, signal: AbortSignal): Promise<Came> {
  const until = performance.now() + UNTOUCHED_WATCH_MS
  let odd: TaskResult[] = []
  while (odd.length === 0 && performance.now() < until) {
    await pause(GATE_POLL_MS, signal)
    odd = (await run.results()).tasks.filter(({ status }) => status !== 'fail')
  }
  return summary(odd, 'fail')
}

/** Waits until the lab has been at rest for a while. Returns false if it stays busy, as a lab that begins broken does. */
async function comesToRest(run: GateRun, signal: AbortSignal): Promise<boolean> {
  const began = performance.now()
  let lastBusy = began
  while (lastBusy - began < REST_LIMIT_MS) {
    if (!(await run.isAtRest())) lastBusy = performance.now()
    else if (performance.now() - lastBusy >= REST_WATCH_MS) return true
    await pause(GATE_POLL_MS, signal)
  }
  return false
}

async function solution(lab: LoadedLab, run: GateRun, signal: AbortSignal): Promise<Came> {
  const { script } = await solutionOf(lab)
  const { exitCode, output } = await run.script(script, SCRIPT_LIMIT_MS)
  if (exitCode !== 0) return { got: 'broken', code: `exit-${exitCode}`, message: output }
  const missing = await poll(
    async () => (await run.results()).tasks.filter(({ status }) => status !== 'pass'),
    (tasks) => tasks.length === 0,
    { everyMs: GATE_POLL_MS, timeoutMs: SOLUTION_SETTLE_LIMIT_MS, signal },
  )
  return summary(missing, 'pass')
}

/** Cuts the agent's access to the lab. After that, every task must soon become an error, and none may pass. */
async function blinded(run: GateRun, signal: AbortSignal): Promise<Came> {
  await run.cut()
  const began = performance.now()
  let blindSince: number | null = null
  for (;;) {
    const { tasks } = await run.results()
    const decided = tasks.filter(({ status }) => status === 'pass')
    if (decided.length > 0) return summary(decided, 'error')
    const now = performance.now()
    const open = tasks.filter(({ status }) => status !== 'error')
    if (open.length === 0) blindSince ??= now
    if (blindSince !== null && open.length > 0) return summary(open, 'error')
    if (blindSince !== null && now - blindSince > BLINDED_WATCH_MS) return summary([], 'error')
    if (now - began > BLINDED_LIMIT_MS) return summary(open, 'error')
    await pause(GATE_POLL_MS, signal)
  }
}

/**
 * Tries a wrong attempt. Its reason code must appear. After that, the task must not pass for as long as a failover may
 * take.
 */
async function wrong(
  { attempt, seenBefore }: WrongTrial,
  run: GateRun,
  signal: AbortSignal,
): Promise<Came> {
  const watchMs = seenBefore ? WRONG_ATTEMPT_GLANCE_MS : WRONG_ATTEMPT_WATCH_MS
  const { exitCode, output } = await run.script(attempt.script, SCRIPT_LIMIT_MS)
  if (exitCode !== 0) return { got: 'broken', code: `exit-${exitCode}`, message: output }
  const ended = performance.now()
  let seenAt: number | null = null
  for (;;) {
    const task = (await run.results()).tasks.find(({ id }) => id === attempt.task)
    if (task?.status === 'pass') return { got: 'pass', code: 'ok', message: task.message }
    const now = performance.now()
    if (task?.code === attempt.code && task.status === 'fail') seenAt ??= now
    if (seenAt !== null && now - seenAt > watchMs) {
      return { got: attempt.code, code: attempt.code, message: '' }
    }
    if (seenAt === null && now - ended > WRONG_ATTEMPT_LIMIT_MS) {
      const { code = '', message = '' } = task ?? {}
      return { got: code, code, message }
    }
    await pause(GATE_POLL_MS, signal)
  }
}

function summary(odd: readonly TaskResult[], expected: string): Came {
  const [first] = odd
  if (!first) return { got: expected, code: 'ok', message: '' }
  return {
    got: first.status,
    code: odd.map(({ id, code }) => `${id}:${code}`).join(' '),
    message: odd.map(({ id, message }) => `${id}: ${message}`).join('\n'),
  }
}
