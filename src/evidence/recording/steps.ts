/** The terminal's part of a lesson's recording: what was typed, when, and what it printed. */

/** An output event of asciicast v2: seconds since the command was entered, and plain text. */
export type OutputEvent = readonly [seconds: number, kind: 'o', text: string]

export interface RecordedStep {
  readonly node: string
  readonly commands: string
  /** Set for a step that the lesson leaves to the reader, and so has no block for. */
  readonly unshown?: true
  /** The task whose card stands directly before this unshown step. */
  readonly task?: string
  /** When it was entered and when it ended, in ms of the run. */
  readonly from: number
  readonly to: number
  /** Set if it was repeated until its output was right, from `since` on. `from` and `output` are of its last run. */
  readonly repeated?: { readonly runs: number; readonly since: number }
  readonly output: readonly OutputEvent[]
}

export const RECORDING_ENDING = '.recording.jsonl.gz'

/** A recording is beside its lesson. `id` is such as `etcd/quorum`. */
export const recordingFileOf = (id: string): string => `content/${id}${RECORDING_ENDING}`

/** Its address on the site, without an ending. */
export const recordingPathOf = (id: string): string => `/recordings/${id.replace('/', '.')}`

export function isStep(value: unknown): value is RecordedStep {
  const { node, commands, from, to, output } = (value ?? {}) as Partial<Record<string, unknown>>
  const isEvent = (event: unknown): boolean =>
    Array.isArray(event) && Number.isFinite(event[0]) && typeof event[2] === 'string'
  return (
    [node, commands].every((text) => typeof text === 'string') &&
    [from, to].every((ms) => Number.isFinite(ms)) &&
    Array.isArray(output) &&
    output.every(isEvent)
  )
}
