/** Limits of the engine that can be tuned. */
export const LIMITS = {
  /** Time from a terminal's first output until `docker exec` is asked a second time to pass on the size. */
  sizeAgainMs: 500,
  /** Time for the download of Linkerd's CLI. After it, the lab starts without the CLI. */
  linkerdCliMs: 120_000,
  /** Time to download an image of 1 GB over a slow connection. */
  imageTimeoutMs: 30 * 60_000,
  /** How long an image that was built without Debian's packages is used: long enough for a one-day workshop. */
  plainImageMs: 12 * 3_600_000,
  /**
   * Time limit for finding out whether there is a container engine at all. The limit is short, because a user waits for
   * the answer.
   */
  supportTimeoutMs: 10_000,
  /**
   * Time limit for creating a cluster. Three control planes take a minute on two idle cores; five on a busy machine
   * take several minutes.
   */
  createTimeoutMs: 15 * 60_000,
  /**
   * Time limit from `docker start` until the machine accepts a command and has started systemd. This takes a second,
   * but far longer if five machines start on two busy cores.
   */
  enterTimeoutMs: 120_000,
  enterRetryMs: 250,
  /**
   * Time limit for each step of a reset. A step takes seconds, or tens of seconds if five machines start at the same
   * time.
   */
  putBackTimeoutMs: 180_000,
  /**
   * Pause between attempts to connect to a machine again. The machine may be shutting down or frozen, or its engine may
   * be unreachable, perhaps for a long time.
   */
  lostRetryMs: 2_000,
  /**
   * Time limit for freezing a machine, including repeated attempts. An attempt can fail while processes start and end
   * all the time, but a second attempt nearly always succeeds.
   */
  freezeTimeoutMs: 10_000,
  /**
   * Time limit for removing a lab. An engine that is still starting a cluster removes it in seconds, or in minutes if
   * the disk is slow.
   */
  removeTimeoutMs: 180_000,
  lookAgainMs: 300,
  /** The least memory that the container engine must have: for a lab with five nodes, with a reserve for its start. */
  minMemoryBytes: 2.7e9,
} as const
