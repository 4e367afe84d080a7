import { createHands } from '../hands/index.ts'

/** For labs that neither record steps nor run tests. */
export const noHands = createHands({
  recordsSteps: false,
  record: () => undefined,
  wake: () => undefined,
  cluster: () => undefined,
})
