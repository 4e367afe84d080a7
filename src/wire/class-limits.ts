/** Limits of a class that the page and `halab` have to know, too. The server checks them. */
export const CLASS_INPUT = {
  /** At 600 tries a minute, somebody finds one of 20^8 codes within 8 hours with a chance of 1 in 90,000. */
  codeLetters: 8,
  defaultSeats: 30,
  maxSeats: 200,
  nameChars: 60,
  titleChars: 120,
  noteChars: 300,
  messageChars: 500,
  /** How much of a verdict is reported to a class and shown there. A verdict has one or two sentences. */
  verdictChars: 300,
  /** The class's data is deleted this many days after its end. */
  keepDays: 14,
} as const
