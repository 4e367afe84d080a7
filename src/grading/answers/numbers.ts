/** Reads numbers and times as people write them and tools print them: `~13 s`, `0m46.1s`, `13,5`, `3 Pods`. */
import { type Reader, type Reading, type Unread, plain, shown } from './plain.ts'

/** The length of each unit of time, in seconds. */
const TIME_UNITS: Readonly<Record<string, number>> = {
  ...unit(1e-6, 'us', 'µs', 'μs', 'microsecond', 'microseconds'),
  ...unit(1e-3, 'ms', 'msec', 'msecs', 'millisecond', 'milliseconds'),
  ...unit(1, 's', 'sec', 'secs', 'second', 'seconds'),
  ...unit(60, 'm', 'min', 'mins', 'minute', 'minutes'),
  ...unit(3600, 'h', 'hr', 'hrs', 'hour', 'hours'),
}
/** Words that multiply the number before them. */
const FACTORS = [
  'k',
  'g',
  'kb',
  'mb',
  'gb',
  'kib',
  'mib',
  'gib',
  'dozen',
  'hundred',
  'thousand',
  'million',
]
const ABOUT = /^(?:about|around|roughly|approximately|approx|circa|ca)\b\.?\s*|^[~≈]\s*/
const WORDS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ')
const OTHER_WORDS: Readonly<Record<string, string>> = {
  none: '0',
  never: '0',
  once: '1',
  twice: '2',
}

function unit(seconds: number, ...names: readonly string[]): Record<string, number> {
  return Object.fromEntries(names.map((name) => [name, seconds]))
}

/**
 * Reads a number of `what`. If `what` is `seconds`, the answer may have any unit of time, which is converted. If it is
 * anything else, such as `Pods`, the number must be whole, and its name may follow.
 */
export function numberOf(what: string): Reader<number> {
  return (text) => (what === 'seconds' ? readSeconds(text) : readCount(text, what))
}

/**
 * Reads a number such as `14.2`, `14,2 s`, `~14` or `3 Pods`. Returns null if the text is not a number, or is
 * ambiguous, such as `1,234`.
 */
export function readNumber(text: string): number | null {
  const read = readAny(text)
  return 'said' in read ? read.said : null
}

/**
 * Reads a number whose unit is unknown. Seconds and percent are accepted as they are; units that would have to
 * be converted are not.
 */
export function readAny(text: string): Reading<number> {
  const { sign, rest } = withoutSign(text)
  const [, figures = '', word = ''] = AMOUNT.exec(rest) ?? []
  const read = figure(figures, 'fraction')
  const isOther = FACTORS.includes(word) || (TIME_UNITS[word] ?? 1) !== 1
  if (read === null || isOther) return notANumber(text, 'a number')
  return read === 'ambiguous' ? twoMeanings(text, figures) : { said: sign * read }
}

function readCount(text: string, what: string): Reading<number> {
  const { sign, rest } = withoutSign(text)
  const [, figures = '', word = ''] = AMOUNT.exec(rest) ?? []
  const read = figure(figures, 'whole')
  const isOther = word === '%' || word === 'percent' || FACTORS.includes(word) || word in TIME_UNITS
  if (read === null || isOther) return notANumber(text, `a number of ${what}`)
  return read === 'ambiguous' ? twoMeanings(text, figures) : { said: sign * read }
}

function readSeconds(text: string): Reading<number> {
  const { sign, rest } = withoutSign(text)
  const [, hours = '0', minutes = '', seconds = ''] =
    /^(?:(\d{1,3}):)?(\d{1,3}):([0-5]\d(?:[.,]\d+)?)$/.exec(rest) ?? []
  if (minutes) {
    return { said: sign * (Number(hours) * 3600 + Number(minutes) * 60 + decimal(seconds)) }
  }
  const [, figures = '', word = 's'] = AMOUNT.exec(rest) ?? []
  const factor = TIME_UNITS[word]
  const read = figure(figures, 'fraction')
  if (read === 'ambiguous') return twoMeanings(text, figures)
  if (read !== null && factor !== undefined) return { said: sign * read * factor }
  const sum = sumOfParts(rest)
  return sum === null ? notANumber(text, 'a number of seconds') : { said: sign * sum }
}

/** Matches a number, which one word may follow. Blanks may separate thousands. */
const AMOUNT = /^(\d[\d.,'’_ ]*|[.,]\d+)\s*([a-zµμ]+|%)?$/

/** Adds up `1m5s`, `1 min 5 sec`, `0m46,131s`: each unit must be smaller than the one before it. */
function sumOfParts(text: string): number | null {
  const parts = [...text.matchAll(/(\d+(?:[.,]\d+)?)\s*([a-zµμ]+)\.?(?:\s*,\s*|\s+and\s+|\s*)/g)]
  if (parts.map(([whole]) => whole).join('') !== text) return null
  let sum = 0
  let above = Infinity
  for (const [, figures = '', word = ''] of parts) {
    const factor = TIME_UNITS[word]
    if (factor === undefined || factor >= above) return null
    sum += decimal(figures) * factor
    above = factor
  }
  return parts.length > 0 ? sum : null
}

/**
 * Reads `1234`, `13,5`, `1 234`, `1,234.5`; null if the text is not a number. As a `fraction`, `1,234` is ambiguous: it
 * may mean 1.234 or 1234. As a `whole` number, it is 1234, and only numbers such as `1,000` (1 or 1000) are ambiguous.
 */
function figure(text: string, kind: 'whole' | 'fraction'): number | 'ambiguous' | null {
  const figures = text.trim()
  if (figures.replaceAll(/\D/g, '').length > MOST_DIGITS) return null
  if (/^(\d+[.,]?\d*|[.,]\d+)$/.test(figures)) {
    const isGroup = /^[1-9]\d{0,2}[.,]\d{3}$/.test(figures)
    if (!isGroup) return decimal(figures)
    if (kind === 'whole') return figures.endsWith('000') ? 'ambiguous' : digits(figures)
    return figures.includes(',') ? 'ambiguous' : decimal(figures)
  }
  const grouped = /^([1-9]\d{0,2}([.,'’_ ])\d{3}(?:\2\d{3})*)(?:([.,])(\d+))?$/.exec(figures)
  if (!grouped || grouped[2] === grouped[3]) return null
  return Number(`${digits(grouped[1] ?? '')}.${grouped[4] ?? '0'}`)
}
/** Largest number of digits. JavaScript does not store longer numbers exactly. */
const MOST_DIGITS = 15

const decimal = (figures: string): number => Number(figures.replace(',', '.'))
const digits = (figures: string): number => Number(figures.replaceAll(/\D/g, ''))

/**
 * Separates the sign from the number. Also accepts the output of `time` (`real 0m46.1s`), and words for small numbers.
 */
function withoutSign(text: string): { readonly sign: 1 | -1; readonly rest: string } {
  const clear = plain(text)
    .replace(/^(?:real|term|revision)\s+/, '')
    .replace(ABOUT, '')
  const rest = clear
    .replace(/^[+-]\s*/, '')
    .replace(
      /^[a-z]+/,
      (word) => OTHER_WORDS[word] ?? (WORDS.includes(word) ? `${WORDS.indexOf(word)}` : word),
    )
  return { sign: clear.startsWith('-') ? -1 : 1, rest }
}

function notANumber(text: string, what: string): Unread {
  const example = what.endsWith('seconds') ? 'such as 14.2 or "14.2 s"' : 'in digits'
  return {
    code: 'not-a-number',
    why: `${shown(text)} is not ${what}. Answer with a number ${example}.`,
  }
}

function twoMeanings(text: string, figures: string): Unread {
  const meanings = `${decimal(figures.trim())} or ${digits(figures)}`
  return {
    code: 'unclear-answer',
    why: `${shown(text)} could mean ${meanings}. Write it without the ${figures.includes(',') ? 'comma' : 'point'}.`,
  }
}
