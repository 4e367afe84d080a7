/**
 * Ready-made expected answers, for questions that need no reason codes of their own. No message of a verdict reveals
 * the right answer.
 */
import { isSame } from './names.ts'
import { numberOf, readAny } from './numbers.ts'
import { nameGiven } from './phrases.ts'
import { plain, understand } from './plain.ts'

/** A right answer, with which the text of an answer is compared. */
export interface Expectation {
  /**
   * The right answer as text, for the verdict's `expected`. The log contains this text only after the question was
   * answered correctly.
   */
  readonly text: string
  judge(value: string): Wrong | null
}
export interface Wrong {
  readonly code: string
  readonly message: string
  /** Set if the answer could not be understood, so that it is neither right nor wrong. */
  readonly unread?: true
}

/** Expects one of these names, alone or in a phrase that has no other name. `isSame` decides which differences in spelling do not matter. */
export function choice(...right: readonly string[]): Expectation {
  return {
    text: right.join(' or '),
    judge(value) {
      const name = understand(value, nameGiven())
      const said = [value, ...('said' in name ? [name.said] : [])]
      return right.some((each) => said.some((text) => isSame(each, text)))
        ? null
        : { code: 'wrong-answer', message: 'That is not right.' }
    },
  }
}

/**
 * Expects a number that differs from `right` by at most `tolerance`, with or without its unit (`14.2`, `14,2 s`). `of`
 * names what the number counts. If `of` is `seconds`, other units of time are converted. If it is anything else, such
 * as `Pods`, the number must be whole.
 */
export function number(
  right: number,
  { tolerance = 0, of }: { tolerance?: number; of?: string } = {},
): Expectation {
  return {
    text: tolerance > 0 ? `${right} ± ${tolerance}` : String(right),
    judge(value) {
      const reading = understand(value, of === undefined ? readAny : numberOf(of))
      if (!('said' in reading)) return { code: reading.code, message: reading.why, unread: true }
      return Math.abs(reading.said - right) <= tolerance
        ? null
        : { code: 'wrong-number', message: 'That is not the right number.' }
    },
  }
}

/** Expects all of these names and no others, in any order, separated by commas or spaces. */
export function setOf(right: readonly string[]): Expectation {
  return {
    text: right.join(', '),
    judge(value) {
      const said = new Set(words(value))
      const wanted = new Set(right.map(plain))
      if ([...said].some((each) => !wanted.has(each))) {
        return { code: 'set-has-wrong', message: 'At least one name in your answer is wrong.' }
      }
      return said.size === wanted.size
        ? null
        : {
            code: 'set-incomplete',
            message: 'All names in your answer are right, but at least one is missing.',
          }
    },
  }
}

/** Expects these names in this order, separated by commas, spaces or arrows. */
export function inOrder(right: readonly string[]): Expectation {
  return {
    text: right.join(' → '),
    judge(value) {
      const said = words(value.replaceAll(/->|→|>/g, ' '))
      const wanted = right.map(plain)
      if (said.join(' ') === wanted.join(' ')) return null
      return [...said].sort().join(' ') === [...wanted].sort().join(' ')
        ? {
            code: 'wrong-order',
            message: 'All names in your answer are right, but they are in the wrong order.',
          }
        : { code: 'wrong-answer', message: 'That is not right.' }
    },
  }
}

/** Splits a list into its words. Quotes may be around the whole text or around each word. */
const words = (text: string): string[] =>
  plain(text)
    .split(/[\s,;]+/)
    .map(plain)
    .filter((word) => word !== '')

/** Like `choice`, for a question without choices. An answer that does not give exactly one name is not understood. */
export function oneName(...right: readonly string[]): Expectation {
  const expected = choice(...right)
  return {
    text: expected.text,
    judge(value) {
      const [wrong, name] = [expected.judge(value), understand(value, nameGiven())]
      return wrong && !('said' in name)
        ? { code: name.code, message: name.why, unread: true }
        : wrong
    },
  }
}
