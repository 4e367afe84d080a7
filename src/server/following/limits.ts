/** Limits of the part of the server that follows labs. */
export const FOLLOW_LIMITS = {
  /** How often the server looks for labs that it does not follow yet. No lab has a score this soon after its start. */
  lookEveryMs: 3_000,
  /** A lab that has sent no state for this long is asked for it. Only its memory changes without a message. */
  trustMs: 15_000,
} as const
