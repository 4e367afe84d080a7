/** Limits of what is recorded about the learner's steps. */
export const LIMITS = {
  /** A pasted manifest is cut to this length. Its beginning says what it is. */
  recordedChars: 1_000,
  /** A longer command line is not examined, and counts as one that changes something. */
  examinedChars: 4_000,
  /** Nested `ssh`, `watch` and `$(…)`. People need three at most. */
  depth: 8,
  /** Commands and files until a reset. A program can print a shell's marks in a loop, and an hour by hand has 300. */
  steps: 3_000,
  /** Entries that are examined on one node. Its /etc and its home folders have about 200. */
  filesOfNode: 2_000,
  /** Changed files that are recorded for one command. `kubeadm` writes about 30. */
  filesOfCommand: 40,
} as const
