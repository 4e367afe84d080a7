/** The numbers of the drills. The lesson and the hints state those that learners need. */

/** A part counts as working if it was seen to work within this time, because probe results arrive late. */
export const RECENT_MS = 3_000
/** How long the whole cluster must work without a break before a drill is over. */
export const STABLE_MS = 3_000
/** The kubelet notices a changed manifest after 50 ms, and a removed one after 300 ms. This leaves some reserve. */
export const MANIFEST_NOTICED_SECONDS = 1

/** How many answers count: a diagnosis has three parts, while a cost has only a few likely answers. */
export const DIAGNOSIS_TRIES = 3
export const COST_TRIES = 2
/** Points for a right answer. A later try earns as many, because a lab is passed only with all its points. */
export const ANSWER_POINTS = 2

/** Work counts as interrupted if it stopped for this long in total. */
export const INTERRUPTED_MS = 2_000
/** Within this distance from `INTERRUPTED_MS` both answers are right, because learners read times off a timeline. */
export const READING_ERROR_MS = 1_000
