// @ts-check
/** The numbers of the ledger. Its clock counts ticks, so that a pause of the lab is no time for the ledger. */

export const PORT = 8090
/** One order arrives with each tick. */
export const TICK_MS = 1_000
/** The health check of bookings fails after this many ticks without an entry. A busy computer may miss two. */
export const STALLED_TICKS = 4
/** The health check of the audit fails for this many ticks after a double entry, so that no probe can miss it. */
export const ALARM_TICKS = 3
/** `GET /entries` shows this many lines, which are about five minutes. */
export const KEPT_LINES = 300
/** Largest size of a request's URL and headers. The ledger reads no body. */
export const HEAD_MAX_BYTES = 8_192
/** So many writes can be delayed at once. Further ones are dropped, as by a full queue in a network. */
export const DELAYED_MAX = 100
