/** How long a Pod of `report` takes to start. This is the time in which a learner can act on a held request. */
export const REPORT_STARTUP_SECONDS = 10
/** How long the gateway waits for an answer. A standby autoscaler takes over in half of this time. */
export const GATEWAY_TIMEOUT_SECONDS = 90
/** The most that the set-up waits for one step, so that a busy machine does not fail the lab. */
export const STEP_MS = 180_000
/** How often the gateway's log is read while requests may be in it. */
export const READ_EVERY_MS = 1000
/** The gateway's log is emptied at this size, because a director cannot read a file of more than 1 MiB. */
export const LOG_MAX_CHARS = 200_000
/** The most requests that one reading of the log records, so that a flood does not fill the evidence. */
export const REQUESTS_PER_READING = 10
/** A request that takes less was not held. Of several such requests with the same status, only the first is recorded. */
export const QUICK_MS = 1000
/** After this time, a quick request with the same status is recorded again. */
export const REPEAT_MS = 5000
