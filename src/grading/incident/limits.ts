/** The times of every incident. docs/incidents.md states those that authors need. */

/** How long everything must work without a break. A shop gets 20 requests in this time, so luck is not enough. */
export const STABLE_MS = 5_000

/** If users have seen no failure for this long after the alert, none is coming. */
export const TRIGGER_MS = 60_000

/** The trigger strikes after a quiet time in this range. It is short, because the learner waits for it in every test. */
export const QUIET_MS = { least: 5_000, most: 20_000 } as const
/** The quiet time continues for this long after a timer has expired, so that the timer's command is over. */
export const AFTER_TIMER_MS = { least: 6_000, most: 10_000 } as const
/** A shorter `sleep` is the pause of a loop that watches, and ends before the shortest quiet time. */
export const TIMER_LEAST_SECONDS = 4
/** A timer that expires later is not waited for, because every deadline of a test is over by then. */
export const TIMER_MOST_SECONDS = 150
/** A `sleep` this long is rarely a watchdog's, so it is waited for several times in a row. */
export const LONG_TIMER = { seconds: 10, rounds: 3 } as const
/** How often the quiet time looks for timers. */
export const TIMERS_EVERY_MS = 3_000
/** The longest quiet time, however many timers follow each other. */
export const QUIET_LIMIT_MS = 180_000

/** How long a test waits after its quiet time if the cluster no longer meets its conditions. A busy computer can stall. */
export const CONDITIONS_MS = 20_000
