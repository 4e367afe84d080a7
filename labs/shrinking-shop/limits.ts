/** The numbers of the incident. The explanation states those that learners need. */

/** Pods of each part of the shop: one for each worker. */
export const SHOP_REPLICAS = 2
/** Pods of each other team. The workers have room for two large Pods besides the shop, so two do not fit. */
export const TEAM_REPLICAS = 4
/**
 * Shares of a worker's memory that a Pod requests, because every node reports the memory of the host. Four large Pods
 * fit on a worker, and the rest has room for all small Pods.
 */
export const LARGE_SHARE = 0.22
export const SMALL_SHARE = 0.01

/** How long the shop must be complete before it counts as repaired. */
export const STABLE_MS = 3_000
/** How long a test waits for the controllers and the scheduler to handle a Deployment, which usually takes a second. */
export const HANDLED_LIMIT_MS = 15_000
/** How long a test continues after that. The scheduler removes its victims in the background. */
export const AFTERMATH_MS = 4_000
/** How long a deleted Pod may take to end. One that was just starting misses its SIGTERM, and is killed after 30 s. */
export const ENDED_LIMIT_MS = 40_000
