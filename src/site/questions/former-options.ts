/**
 * Answers and predictions are stored as the text of the chosen option. `former-options.json` has the earlier text of
 * each option that was reworded, so that a stored answer still selects it. Only the build reads this file.
 */
import former from './former-options.json' with { type: 'json' }

const FORMER: ReadonlyMap<string, string> = new Map(Object.entries(former))

/** The text that an option had before it was reworded. Undefined if it has not changed. */
export function formerText(option: string): string | undefined {
  return FORMER.get(option)
}
