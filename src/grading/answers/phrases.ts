/** Finds names in a phrase such as "the API server on cp-1". All readers of names use it, so all labs read alike. */
import { type Reader, type Reading, oneLine, shown } from './plain.ts'

/** The longest name, in words. A choice such as "A person with kubectl" is one name. */
const NAME_WORDS = 8
/** Words between `not` and the name that it denies. */
const SMALL = /^(the|a|an|on|in|at|of)$/
/** Words after a name that clear it. */
const CLEARED = /^(is|was) (fine|ok|okay|healthy)$/

/** Whether the phrase leaves a choice open, as "cp-1 or 2" and "anything but cp-1" do. */
export const hedges = (text: string): boolean =>
  /\b(n?or|except|(any|every)thing but|all but)\b/i.test(text)

/** Words keep the signs that names have, as in `node/cp-1`, `cp-1:2379` or `/etc/hosts`. */
export function wordsOf(text: string): string[] {
  const lower = oneLine(text)
    .toLowerCase()
    .replaceAll(/['’]s\b/g, '')
    .replaceAll(/n['’]t\b/g, ' not')
  return lower.match(/\/?[\p{L}\d_]+(?:(?:[./:-]|:\/\/|--)[\p{L}\d_]+)*/gu) ?? []
}

/** What `read` finds in the phrase, each thing once. A longer name goes before its parts, and "not cp-1" names nothing. */
export function namedIn<T>(text: string, read: Reader<T>, keyOf: (said: T) => string): T[] {
  const words = wordsOf(text)
  const found = new Map<string, T>()
  for (let at = 0; at < words.length; at += 1) {
    for (let length = Math.min(NAME_WORDS, words.length - at); length > 0; length -= 1) {
      const name = words.slice(at, at + length).join(' ')
      // Readers drop what stands before a slash or behind an underscore, which could be another name.
      if (length > 1 && /[/_:]/.test(name)) continue
      const reading = read(name)
      if (!('said' in reading)) continue
      const isDenied =
        words.slice(0, at).findLast((word) => !SMALL.test(word)) === 'not' ||
        CLEARED.test(words.slice(at + length, at + length + 2).join(' '))
      const key = keyOf(reading.said)
      if (!isDenied && !found.has(key)) found.set(key, reading.said)
      at += length - 1
      break
    }
  }
  return [...found.values()]
}

/** Lets a reader of one name also find it in a phrase. An answer with several such names is not understood. */
export function inPhrase<T>(
  read: Reader<T>,
  keyOf: (said: T) => string,
  things: string,
): Reader<T> {
  return (text): Reading<T> => {
    const whole = read(text)
    if ('said' in whole) return whole
    const [said, ...others] = namedIn(text, read, keyOf)
    if (said === undefined) return whole
    if (others.length === 0 && !hedges(text)) return { said }
    return {
      code: 'unclear-answer',
      why: `${shown(text)} names several ${things}. Answer with one.`,
    }
  }
}

/** Words with which people wrap a name. */
const FILLER = new Set(
  `the a an it is was this that i think its named called in from of by failed calling admission validating mutating
  configuration namespace webhook configmap deployment daemonset service pod object file`.split(
    /\s+/,
  ),
)

/** Reads one name of any kind, for questions whose candidates the grader cannot list. */
export function nameGiven(): Reader<string> {
  return (text) => {
    const words = wordsOf(text)
    const [said, ...others] = new Set(
      words.length > 1 ? words.filter((word) => !FILLER.has(word)) : words,
    )
    if (said !== undefined && others.length === 0) return { said }
    const why = `It is not clear which name you mean by ${shown(text)}. Answer with one name.`
    return { code: 'unclear-answer', why }
  }
}
