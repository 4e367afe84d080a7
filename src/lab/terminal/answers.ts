/**
 * Answers that a terminal emulator sends as input when a program has asked for its type, its modes, its colours or the
 * position of the cursor. If the program has ended by then, the shell would take them for typed text.
 */

const ANSWERS = [
  // Device attributes and modes. No key sends one of these prefixes.
  String.raw`\[[?>=][\d;]*\$?[a-zA-Z]`,
  // Modes, the terminal's status, and the size of its window.
  String.raw`\[[\d;]+(?:\$y|n|t)`,
  // The cursor's position. Shift+F3 looks like a position in row 1, and so does F3 with other modifiers: they are kept.
  String.raw`\[(?!1;(?:[2-9]|1[0-6])R)\d+;\d+R`,
  // Colours.
  String.raw`\]\d+;[^\x07\x1b]*(?:\x07|\x1b\\)`,
  // Settings, and the emulator's name.
  String.raw`P[01>!][^\x1b]*\x1b\\`,
]
const ANSWER = new RegExp(`\\x1b(?:${ANSWERS.join('|')})`, 'g')
/** Input that ends in the middle of an answer. No key sends this. */
const FIRST_PART = /\x1b(?:\[[?>=\d][\d;]*\$?|\]\d[^\x07\x1b]*\x1b?|P[01>!][^\x1b]*\x1b?)$/

/** Whether the input contains answers. `part`: it ends in the middle of one. */
export function findAnswer(input: Uint8Array): 'whole' | 'part' | null {
  if (!input.includes(0x1b)) return null
  const text = latin1(input)
  if (FIRST_PART.test(text)) return 'part'
  return text.search(ANSWER) === -1 ? null : 'whole'
}

/** Removes all answers, and keeps everything that was typed before, between and after them. */
export function withoutAnswers(input: Uint8Array): Uint8Array {
  return Buffer.from(typedText(latin1(input)), 'latin1')
}

/** Whether a person has pressed a key. An emulator also reports by itself that its window has got or lost the focus. */
export const hasKeys = (input: Uint8Array): boolean =>
  typedText(latin1(input)).replace(/\x1b\[[IO]/g, '') !== ''

/** Like `withoutAnswers`, for text. The page uses this, too. */
export const typedText = (input: string): string => input.replace(ANSWER, '')

/** Each byte becomes one character, so that no byte changes on the way back. */
const latin1 = (bytes: Uint8Array) => Buffer.from(bytes).toString('latin1')
