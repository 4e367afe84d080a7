/**
 * The only error that halab shows to people. It has three parts: what went wrong (`message`), a name for programs
 * (`code`) and what to do (`hint`). The CLI and the API print all three. A page does not show the code.
 */
export class HalabError extends Error {
  override readonly name = 'HalabError'
  readonly code: string
  readonly hint: string | undefined

  constructor(code: string, message: string, options: { hint?: string; cause?: unknown } = {}) {
    super(message, { cause: options.cause })
    this.code = code
    this.hint = options.hint
  }

  toJSON(): ErrorBody {
    return { code: this.code, message: this.message, ...(this.hint && { hint: this.hint }) }
  }
}

/** The form in which an error is sent: in HTTP bodies, terminal frames and `--json` output. */
export interface ErrorBody {
  readonly code: string
  readonly message: string
  readonly hint?: string
}

/** Checks the name instead of the class, so it also works if this module was loaded twice. */
export function isHalabError(value: unknown): value is HalabError {
  return value instanceof Error && 'code' in value && value.name === 'HalabError'
}

/** The error that another program has sent, ready to be thrown again. */
export function receivedError({ code, message, hint }: ErrorBody): HalabError {
  return new HalabError(code, message, hint ? { hint } : {})
}

/** The form of all error codes. */
const CODE = /^[a-z][a-z0-9-]{0,39}$/

/**
 * The error in the text of an HTTP answer, `{error: …}`; undefined if the text is something else. The code is checked,
 * because it decides about the status of the server's own answer, and is counted in its metrics.
 */
export function errorIn(answer: string): HalabError | undefined {
  try {
    const { error } = JSON.parse(answer) as { readonly error?: ErrorBody }
    return error && CODE.test(error.code) ? receivedError(error) : undefined
  } catch {
    return undefined
  }
}

/** Converts any thrown value to an `ErrorBody`. A HalabError keeps its code; other errors get the code `fallback`. */
export function errorBody(error: unknown, fallback = 'internal'): ErrorBody {
  if (isHalabError(error)) return error.toJSON()
  return { code: fallback, message: error instanceof Error ? error.message : String(error) }
}
