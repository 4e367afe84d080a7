/** The numbers of this incident. The pages and the hints state those that learners need. */

/** A lost worker is noticed after this time instead of 50 s, so that the learner does not have to wait so long. */
export const NODE_GRACE_SECONDS = 20
/** How long CoreDNS stays on a lost node. With the default of 300 s, the outage would end during the investigation. */
export const TOLERATION_SECONDS = 3_600
/** How long a test waits for each step of replacing the DNS Pods. A step usually takes less than 15 s. */
export const REPLACE_MS = 40_000
/** The time between that replacement and the failure, in which a controller may spread the Pods. */
export const REBALANCE_MS = 15_000
/** How long the shop may fail in a test. A right fix needs the grace period and about 5 s more. */
export const RECOVERY_MS = 60_000
/** Lookups in one sample. If only one replica in five survives, a sample misses it once in 7,500 tests. */
export const LOOKUPS = 40
/** A lookup gets one try of this length, so that a sample ends long before the node is NotReady. */
export const LOOKUP_SECONDS = 3
/** Lookups that may fail after the recovery, as on a busy computer. One dead replica of two would lose 20. */
export const LOOKUPS_FORGIVEN = 4
