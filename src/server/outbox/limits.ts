/** All limits of the outbox, with the unit in the name and the reason beside it. */
export const OUTBOX_LIMITS = {
  /** How often the server looks for items that are due. It reads the database only after a change. */
  lookEveryMs: 1_000,
  /** The wait after an item's first failure. It doubles with each further one. */
  firstRetryMs: 60_000,
  longestRetryMs: 60 * 60_000,
  /** A longer `Retry-After` is probably a mistake, and would stop a destination for good. */
  longestRetryAfterMs: 24 * 60 * 60_000,
  /** An item that has waited this long is shown as overdue. It is still tried every hour. */
  overdueMs: 3 * 24 * 60 * 60_000,
  /** How long a destination may take for its whole answer. */
  answerMs: 20_000,
  /** Largest answer that is read. A receipt or a token has less than ten kilobytes. */
  answerBytes: 256 * 1024,
  /** Longest reason that is stored. */
  reasonChars: 400,
  /**
   * How many items one person may have for one destination. The whole course makes a few hundred. A learner who sends
   * results in a loop must not fill the disk.
   */
  itemsPerPerson: 5_000,
  /** How many record stores and webhooks a class may have. Each result is saved once for each of them. */
  destinationsPerClass: 10,
  urlChars: 2_000,
  /** How many items are listed. The others are only counted. */
  listedItems: 200,
} as const
