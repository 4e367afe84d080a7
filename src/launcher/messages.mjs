// @ts-check
/** What the launcher prints. Its errors have the form and the exit statuses of halab's own. */

export class LaunchError extends Error {
  /** @param {string} code @param {string} message what is wrong @param {string} hint what to do */
  constructor(code, message, hint) {
    super(message)
    this.code = code
    this.hint = hint
  }
}

/** @type {Readonly<Record<string, number>>} */
const STATUS = { usage: 2, 'bad-file': 2, interrupted: 130 }
const FAILED = 3

/**
 * Prints an error, and returns the exit status.
 * @param {unknown} error @param {readonly string[]} [words] the command line, which may ask for JSON
 */
export function report(error, words = []) {
  if (!(error instanceof LaunchError)) throw error
  const { code, message, hint } = error
  note(`halab: ${code} ${message}${hint && `\n  ${hint}`}`)
  if (words.includes('--json')) console.log(JSON.stringify({ error: { code, message, hint } }))
  return STATUS[code] ?? FAILED
}

/** @param {string} text */
export function note(text) {
  process.stderr.write(`${text}\n`)
}

/**
 * Prints how long a step has taken: every second on a terminal, otherwise every ten seconds.
 * @param {string} step
 */
export function showElapsed(step) {
  const begin = Date.now()
  const seconds = () => `${Math.round((Date.now() - begin) / 1000)} s`
  const rewrites = process.stderr.isTTY && process.env.TERM !== 'dumb'
  const line = rewrites
    ? () => process.stderr.write(`\r\x1b[K${step} … ${seconds()}`)
    : () => note(`${step} … ${seconds()}`)
  line()
  const timer = setInterval(line, rewrites ? 1000 : 10_000)
  return {
    /** @param {string} how */
    end(how) {
      clearInterval(timer)
      note(`${rewrites ? '\r\x1b[K' : ''}${step}: ${how} (${seconds()})`)
    },
  }
}
