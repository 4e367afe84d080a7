/** Limits of the lab that can be tuned. */

/** The first issuer: long enough for a lab that is left over lunch, and short enough to expire "tonight". */
export const FIRST_ISSUER_SECONDS = 9 * 3_600
/** The issuer of `lab start`: identity must load it, and every proxy must renew once, before it expires. */
export const SHORT_ISSUER_SECONDS = 60
/** The longest time between two renewals of a proxy. By default, a learner would wait for hours to see one. */
export const REFRESH_SECONDS = 15
/** An issuer counts as renewed if it is valid for longer than this. */
export const RENEWED_FOR_DAYS = 30
/** How often the director reads the certificates. Each time, every proxy has to print all of its metrics. */
export const LOOK_EVERY_MS = 3_000
/** identity reports only how long its issuer is still valid, and its answer takes some time to arrive. */
export const SAME_EXPIRY_MS = 5_000
/** Time for the control plane to start on a busy machine. */
export const RESTART_MS = 180_000
