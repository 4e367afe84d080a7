/** The times by which a debriefing reads the evidence. docs/debriefing.md names those that a reader needs. */

/** Failed or slow answers that are closer together than this are one interruption. */
export const SAME_INTERRUPTION_MS = 5_000
/** An interruption counts from this much failure. A single reset connection stays below it, and a timeout does not. */
export const FAILED_MS = 1_000
/** The same for slow answers, of which a busy computer causes a few. */
export const SLOW_MS = 5_000
/** Users are served again when the answers stay good for this long. */
export const SERVED_MS = 2_000
/** Results are written this late, and a user's write may wait for 20 s. So the end of the evidence is not a gap. */
export const UNWRITTEN_MS = 25_000
/** A smaller loss is the beginning of a probe that the next failure has hit. */
export const LOSS_MS = 100
/** A shorter gap is not named. */
export const GAP_MS = 1_000

/** An interruption follows a change if it begins within this time. A leader gives up its Lease after 10 s. */
export const FOLLOWS_MS = 15_000
/** An interruption begins when its first probe was sent, which may be this long before the change. */
export const SENT_BEFORE_MS = 1_500
/** An interruption within this time after an action of the lab is not put down to the learner. */
export const LAB_FIRST_MS = 5_000
/** What happens within this time of an action of the lab was probably done by the lab. */
export const NEAR_LAB_MS = 3_000
/** A fault that was made by hand on a node is recorded up to this late. */
export const SEEN_LATE_MS = 4_000
/** Equal changes that follow each other within this time are listed as one. */
export const SAME_CHANGE_MS = 2_000

/** A program that exits within this time could not start. */
export const CRASH_MS = 3_000
/** The kubelet and systemd restart a program within this time, unless they back off. */
export const AT_ONCE_MS = 2_000
/** A stop and a start within this time are one restart. */
export const RESTART_MS = 5_000
/** A machine starts its programs within this time. */
export const BOOT_MS = 10_000
/** A liveness probe needs more failure than this to end a control plane program. */
export const LIVENESS_MS = 60_000
/** Pods that are deleted within this time after a change of their Deployment belong to that change. */
export const ROLLOUT_MS = 60_000

/** If the wall clock jumps by more than this, the computer was asleep. */
export const SLEPT_MS = 1_000
/** The longest table of a report. A script that deletes Pods in a loop would fill hundreds of pages. */
export const TABLE_ROWS = 200
/** A longer command is cut in a table, and in the story. */
export const COMMAND_CHARS = 400
export const STORY_COMMAND_CHARS = 160
/** The most steps that one line of the story retells. */
export const STORY_STEPS = 4
/** The picture of an incident has this many bars. In half an hour, one stands for 10 s. */
export const CHART_SLICES = 180
