/** Reads the choice from the page's address, and writes it there. All functions are pure. */
import { type ErrorBody, errorBody } from '../../lib/errors.ts'
import { type Choice, choiceQuery, readChoice } from '../../wire/playground/index.ts'
import { playgroundPath } from './path.ts'

/** A setting that the address of any page may have. See `terminal/terminal-renderer.ts`. */
const RENDERER = /^renderer=\w+$/

const settingsIn = (search: string): readonly string[] =>
  search.replace(/^\?/, '').split('&').filter(Boolean)

/** Both are absent if the address has no choice. */
interface Linked {
  /** The choice may be impossible. */
  readonly choice?: Choice
  /** Why the choice cannot be read. */
  readonly mistake?: ErrorBody
}

export function readAddress(search: string): Linked {
  const settings = settingsIn(search).filter((each) => !RENDERER.test(each))
  if (settings.length === 0) return {}
  try {
    return { choice: readChoice(settings.join('&')) }
  } catch (error) {
    return { mistake: errorBody(error) }
  }
}

/**
 * The path for this choice, with the other settings of the present address. Null if the choice could not be read again,
 * as while the field of a timer is empty.
 */
export function pathWith(choice: Choice, search: string): string | null {
  const query = choiceQuery(choice)
  if (readAddress(query).mistake) return null
  const others = settingsIn(search).filter((each) => RENDERER.test(each))
  return [playgroundPath(query), ...others].join('&')
}
