/** A choice as the query of an address, such as `control-planes=5&etcd=external&members=5`. */
import { HalabError, receivedError } from '../../lib/errors.ts'
import { type Choice, CHOICE_ADDONS, completeChoice } from './choice.ts'
import { QUERY_CHARS } from './limits.ts'
import { refusalsOf } from './refusals.ts'

/** The name of each part in a query. The options of `halab up playground` have the same names. */
export const CHOICE_NAMES = {
  cluster: 'cluster',
  controlPlanes: 'control-planes',
  workers: 'workers',
  zones: 'zones',
  etcd: 'etcd',
  members: 'members',
  balancers: 'balancers',
  leaseDuration: 'lease-duration',
  renewDeadline: 'renew-deadline',
  retryPeriod: 'retry-period',
  nodeGrace: 'node-grace',
  addons: 'addons',
} as const satisfies Record<keyof Choice, string>

const FIELDS = Object.keys(CHOICE_NAMES) as (keyof Choice)[]

const WORDS: Readonly<Partial<Record<keyof Choice, readonly string[]>>> = {
  cluster: ['running', 'empty'],
  etcd: ['stacked', 'external'],
  addons: CHOICE_ADDONS,
}

/** The query without `?`. It leaves out the defaults, and equal choices have the same query. */
export function choiceQuery(choice: Choice): string {
  const whole = completeChoice(choice)
  const { members } = completeChoice({ etcd: whole.etcd, controlPlanes: whole.controlPlanes })
  const usual = completeChoice({ members })
  return FIELDS.filter((field) => String(whole[field]) !== String(usual[field]))
    .map((field) => `${CHOICE_NAMES[field]}=${String(whole[field])}`)
    .join('&')
}

/**
 * Reads a query, with or without `?`. The choice may be impossible, so that a form can show it with `refusalsOf`.
 * Throws `bad-choice` for anything but known names with numbers or their fixed words. The error never repeats the query,
 * because somebody else may have written the link.
 */
export function readChoice(query: string): Choice {
  if (query.length > QUERY_CHARS)
    throw badChoice(
      `The choice has more than ${QUERY_CHARS} characters.`,
      'Check that the link is one of the playground.',
    )
  const given = new Map<keyof Choice, unknown>()
  for (const [name, text] of new URLSearchParams(query)) {
    const field = FIELDS.find((each) => CHOICE_NAMES[each] === name)
    if (!field)
      throw badChoice(
        'The choice has a setting that the playground does not know.',
        `The settings are ${Object.values(CHOICE_NAMES).join(', ')}.`,
      )
    if (given.has(field)) throw badChoice(`The choice sets ${name} twice.`, 'Remove one of them.')
    given.set(field, valueOf(field, text))
  }
  return completeChoice(Object.fromEntries(given))
}

/** Reads a query whose cluster can be built. Throws `bad-choice` with the first reason if it cannot. */
export function possibleChoice(query: string): Choice {
  const choice = readChoice(query)
  const [first] = refusalsOf(choice)
  if (first) throw receivedError(first)
  return choice
}

function valueOf(field: keyof Choice, text: string): number | string | readonly string[] {
  const [name, words] = [CHOICE_NAMES[field], WORDS[field]]
  if (!words) {
    if (/^\d{1,6}$/.test(text)) return Number(text)
    throw badChoice(`The value of ${name} is not a whole number.`, 'Write it in digits, such as 3.')
  }
  const given = field === 'addons' ? text.split(',').filter(Boolean) : [text]
  if (given.every((word) => words.includes(word))) return field === 'addons' ? given : text
  throw badChoice(
    `The playground does not know this value of ${name}.`,
    `The values are ${words.join(', ')}.`,
  )
}

const badChoice = (message: string, hint: string): HalabError =>
  new HalabError('bad-choice', message, { hint })
