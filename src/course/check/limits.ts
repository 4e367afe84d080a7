/** Limits for running the lessons. */

/** Time limit of a block that has no timeout of its own. A failover after SIGKILL takes at most 22 s. */
export const BLOCK_LIMIT_MS = 60_000
/**
 * Time limit from opening a terminal to its first prompt. On a loaded machine the shell takes a while to read its
 * files.
 */
export const PROMPT_LIMIT_MS = 30_000
/** Time limit from Ctrl-C to the next prompt. kubectl closes its connections first. */
export const INTERRUPT_LIMIT_MS = 10_000
/** Time for a command to end by itself, once its output matches `until`. */
export const END_GRACE_MS = 1_500
/** Pause before a block with `until` is run again, because its output did not match. */
export const AGAIN_AFTER_MS = 1_000
/** How much of the end of a block's output a report contains. */
export const OUTPUT_TAIL_CHARS = 1_500
/**
 * Size of the terminals in which lessons run. They are so wide that the shell does not wrap the commands that it
 * echoes.
 */
export const TERMINAL_SIZE = { cols: 200, rows: 50 }
/** Number of labs that run in parallel: while one lab waits for an election, another one boots. */
export const LABS_AT_A_TIME = 3
/**
 * The same seed for all lessons, so that a failure can be repeated. The lessons' commands must not depend on the seed.
 */
export const LESSON_SEED = 7
/** More labs than this would slow each other down, and a recording would show times that no learner sees. */
export const LABS_WHILE_RECORDING = 2
/** How much of the lab a recording shows before its first block and after its last. Verdicts take a moment to follow. */
export const RECORDING_MARGIN_MS = 3_000
/** While recording, the pause after each block, in which the map and the verdicts catch up with it. */
export const RECORDING_PAUSE_MS = 1_500
/** Output that arrives within this time is one event of a recording. */
export const OUTPUT_EVENT_MS = 100
/** Largest size of a lesson's recording, gzipped. */
export const LESSON_RECORDING_BYTES = 200_000
