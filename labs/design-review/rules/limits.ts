/** A message names at most this many mistakes in a text. Later ones often follow from the first. */
export const SHOWN_MISTAKES = 3
/** A message quotes at most this much of a word. The longest name of a choice has 13 characters. */
export const QUOTED_CHARS = 40
/** A verdict explains at most this many problems, so that it fits on a task's card and in a gradebook. */
export const SHOWN_FINDINGS = 4
