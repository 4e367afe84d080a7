/** The output of `halab grade --json`. This is version 1 of the format, on which other programs may rely. */
import type { TaskStatus } from './results.ts'

export interface GradeReport {
  readonly version: 1
  readonly lab: string
  /** Title of the lab. */
  readonly title: string
  readonly submissions: readonly SubmissionResult[]
  /** Paths in a folder of submissions that were not taken for a submission, such as a README. */
  readonly skipped: readonly string[]
}

export interface SubmissionResult extends Grade {
  /** Names the submission. It is unique in its report. */
  readonly id: string
  /** The file or folder, beginning with the path that was given to the command. */
  readonly path: string
  /** Null if the path is not named as in the bulk download of a learning platform. */
  readonly learner: LmsLearner | null
}

/** A learner or a group, as far as the names in a bulk download identify them. */
export interface LmsLearner {
  readonly lms: 'moodle' | 'canvas'
  /** Empty if the platform hides it. */
  readonly name: string
  /** Moodle's number of the participant or group, or Canvas's id of the user. Null for Moodle's default group. */
  readonly id: string | null
  /** Only Canvas marks late submissions. */
  readonly late: boolean
}

export interface Grade {
  /** `error`: the grade is not complete, and a person has to look at it. */
  readonly status: TaskStatus
  /** `ok`, `tasks-failed`, `tasks-not-graded`, or what happened to the whole submission, such as `timeout`. */
  readonly code: string
  readonly message: string
  readonly score: number
  readonly max: number
  /** True for a recorded run, because its evidence comes from the learner's own machine. */
  readonly selfReported: boolean
  /** The tasks of the lab in their order. Empty if nothing could be run. */
  readonly tasks: readonly GradedTask[]
  /** What else the reader should know, for example that line ends were converted. */
  readonly notes: readonly GradeNote[]
  /** The script that was run, as a path in the submission. Null if there was none. */
  readonly script: string | null
  /** The end of what the script and `kubectl apply` printed. */
  readonly output: string
  /** The run that was judged. `halab record NAME` exports it, unless it is self-reported. */
  readonly run: { readonly name: string; readonly seed: number } | null
  /** ISO 8601 time at which the grading ended, and how long it took. */
  readonly gradedAt: string
  readonly ms: number
}

export interface GradedTask {
  readonly id: string
  readonly title: string
  readonly status: TaskStatus
  readonly code: string
  /** What was observed, and what is missing. */
  readonly message: string
  readonly points: number
  readonly max: number
}

export interface GradeNote {
  readonly code: string
  readonly message: string
}
