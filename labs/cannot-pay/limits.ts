/** The numbers of this incident. The pages and the hints state those that learners need. */

/** A lost worker is noticed after this time instead of 50 s, so that the learner does not have to wait so long. */
export const NODE_GRACE_SECONDS = 20
/** How long the cut of a test lasts at most. The slowest right way, a taint, needs up to 55 s. */
export const RECOVERY_MS = 75_000
/** How long a test waits for the writer to start on the other worker, which usually takes 5 s. */
export const MOVE_MS = 30_000
/** How long a test waits for bookings after it has powered the worker off. */
export const AFTER_OFF_MS = 20_000
/** The ledger's health checks still report the past for up to 4 s, and a probe needs some time. */
export const LEDGER_LAG_MS = 5_000
/** How often the director reads the ledger while it waits for the new writer. */
export const AUDIT_EVERY_MS = 700
/** The ledger reports a double entry for at least this time, so a shorter gap cannot hide one. */
export const ALARM_MIN_MS = 2_000
