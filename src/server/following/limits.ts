/** Limits of the part of the server that follows labs. */
export const FOLLOW_LIMITS = {
  /** How often the server looks for labs that it does not follow yet. No lab has a score this soon after its start. */
  lookEveryMs: 3_000,
} as const
