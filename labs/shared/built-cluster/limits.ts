/** The times of the test in which each control plane machine loses its power. */

/** A machine stays off until all writes have succeeded for this long: 20 writes in a row. */
export const STEADY_MS = 5_000
/**
 * The longest accepted time without a successful write. HAProxy's default checks need up to 8 s to notice a dead
 * server, and etcd elects a leader in the meantime.
 */
export const OUTAGE_MS = 10_000
/** A machine stays off for at most this long, which leaves room for several attempts at `STEADY_MS`. */
export const OFF_LIMIT_MS = 30_000
/** Time limit for a machine to work again. It needs about 10 s, and much longer if its API server has to restart. */
export const RETURN_LIMIT_MS = 90_000
