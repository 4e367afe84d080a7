export const STORAGE_LIMITS = {
  /**
   * Back-off for a claim or volume that could not be served, for example because its node is off. The longest wait is
   * short, because a learner who has powered the node on is watching.
   */
  retryMinMs: 1000,
  retryMaxMs: 15_000,
  /** An Event may quote an annotation, which can have 256 kB. */
  messageChars: 1024,
  /** Linux allows no longer file name, and the name of a claim alone may have 253 characters. */
  folderNameChars: 255,
} as const
