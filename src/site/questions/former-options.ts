/**
 * Answers and predictions are stored as the text of the chosen option. `former-options.json` has the earlier texts of
 * each option that was reworded, so that a stored answer still selects it. Only the build reads this file.
 */
import former from './former-options.json' with { type: 'json' }

const FORMER: ReadonlyMap<string, readonly string[]> = new Map(Object.entries(former))

/** The texts that an option had before, one per line. Undefined if it has not changed. */
export function formerTexts(option: string): string | undefined {
  return FORMER.get(option)?.join('\n')
}
