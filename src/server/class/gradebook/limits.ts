/** The limits of gradebooks, with the reason beside each. */
export const GRADEBOOK_LIMITS = {
  /** Moodle's default for a new grade item. Unless an administrator allows more, a higher grade stops its import. */
  moodlePoints: 100,
  /** Moodle and Canvas show grades with two decimals. */
  decimals: 2,
  /** A spreadsheet rounds numbers that have more digits, or writes them with an exponent. */
  spreadsheetDigits: 11,
  /** How many names a warning lists. */
  namesInWarning: 5,
} as const
