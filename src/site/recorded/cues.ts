/** Divides the recording of a lesson into what one press plays, and decides how fast. Pure. */
import type { RecordedStep } from '../../evidence/recording/index.ts'

/** A block, or the solution of a task, with the unshown steps that follow it. */
export interface Cue {
  /** The position of its block among those of the page, from 0. */
  readonly block?: number
  /** The task whose card it belongs to, if it has no block. */
  readonly task?: string
  readonly steps: readonly RecordedStep[]
  /** In ms of the run. A cue ends just before the next one begins. */
  readonly from: number
  readonly to: number
}

/** A silence is played in at most this time. */
const LONGEST_SILENCE_MS = 3_000
/** A cue that prints all the time is played in at most this time. */
const LONGEST_CUE_MS = 15_000

export const beginOf = ({ from, repeated }: RecordedStep): number => repeated?.since ?? from

/** Unshown steps before the first block or card have already happened when the first cue begins. */
export function cuesOf(steps: readonly RecordedStep[], end: number): readonly Cue[] {
  const begun: { block?: number; task?: string; steps: RecordedStep[]; from: number }[] = []
  let block = 0
  for (const step of steps) {
    const start = { steps: [step], from: beginOf(step) }
    if (!step.unshown) begun.push({ ...start, block: block++ })
    else if (step.task !== undefined) begun.push({ ...start, task: step.task })
    else begun.at(-1)?.steps.push(step)
  }
  return begun.map((cue, i) => ({ ...cue, to: (begun[i + 1]?.from ?? end + 1) - 1 }))
}

/** The speed at `ms`, as a whole multiple of real time. `events` are further moments that the reader should see. */
export function speedAt(
  ms: number,
  { steps, from, to }: Cue,
  events: readonly number[] = [],
): number {
  const printed = steps.flatMap((step) =>
    step.output.map(([seconds]) => step.from + seconds * 1000),
  )
  const moments = [...printed, ...events].filter((at) => at > from && at < to)
  const last = Math.max(from, ...moments.filter((at) => at <= ms))
  const next = Math.min(to, ...moments.filter((at) => at > ms))
  return Math.max(
    1,
    Math.ceil((next - last) / LONGEST_SILENCE_MS),
    Math.ceil((to - from) / LONGEST_CUE_MS),
  )
}

/** What a step has printed by `ms`. */
export const outputAt = ({ from, output }: RecordedStep, ms: number): string =>
  output.flatMap(([seconds, , text]) => (from + seconds * 1000 <= ms ? text : [])).join('')

/** An unshown step that only waits for a verdict. The task's card shows its result. */
export const isWait = ({ unshown, commands }: RecordedStep): boolean =>
  !!unshown && /^(sleep \d+ *(;|&&) *)?lab check [^;&]*$/.test(commands)
