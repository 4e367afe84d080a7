/** The numbers of the game. The lesson names those that a learner needs. */

/** The length of a game that earns all points. It is also the default. */
export const FULL_MINUTES = 15
/** The shortest game has room for each weakness to be hit once. */
export const MIN_MINUTES = 3
export const MAX_MINUTES = 30
/** The points of each task in a full game. A shorter game earns its share of them. */
export const TASK_POINTS = 5

/** A game has one more fault for this many minutes. */
export const MINUTES_A_FAULT = 3
/** Time before the first fault, so that the timeline shows the cluster at rest. */
export const LEAD_IN_MS = 5_000
/** How long a fault cannot be undone. It is longer than the budgets of a short game, so haste cannot replace a spare. */
export const FAULT_HOLDS_MS = 30_000
/** The shortest time from one fault to the next: the fault itself, and a machine's start. */
export const ROUND_MS = 40_000
/** A person needs several times as long to replace an etcd member as to power on a machine. */
export const DISK_REPAIR_SHARES = 5
/** A game of an instructor counts only with this many faults. */
export const INSTRUCTOR_FAULTS = 3

/**
 * Allowed downtime for each fault, and once more as a reserve. The failover of the balancers takes about 4 s, and so
 * does the loss of etcd's leader together with its API server. Other faults cost a prepared cluster less.
 */
export const WRITES_BUDGET_A_FAULT_MS = 5_000
export const APP_BUDGET_A_FAULT_MS = 4_000

/** How often a member that does not answer is asked again after the game. */
export const READ_AGAIN_MS = 2_000
