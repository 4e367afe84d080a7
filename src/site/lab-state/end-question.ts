import type { RunSummary } from '../../wire/lab.ts'

/** What the reader has to confirm before a lab is ended. */
export const endQuestion = (run: RunSummary | null | undefined): string =>
  run?.team
    ? 'This ends the lab for the whole team. Results are kept.'
    : 'This deletes the cluster. Your results are kept.'
