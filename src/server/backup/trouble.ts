import { errorBody, HalabError, isHalabError } from '../../lib/errors.ts'

/** The system's codes for a full disk and a used quota, and SQLite's. */
const FULL: ReadonlySet<unknown> = new Set(['ENOSPC', 'EDQUOT', 13])

/** Explains why `place` could not be written. `outcome` is a sentence that says what is left. */
export function cannotWrite(cause: unknown, place: string, outcome: string): HalabError {
  if (isHalabError(cause)) return cause
  const { code, errcode } = cause as { readonly code?: string; readonly errcode?: number }
  if (FULL.has(code) || FULL.has(errcode))
    return new HalabError('disk-full', `The disk has no room for ${place}`, {
      hint: `${outcome} Free some space, and run this again.`,
      cause,
    })
  return new HalabError('cannot-write', `${place} cannot be written: ${errorBody(cause).message}`, {
    hint: `${outcome} Check that the folder exists, and that you may write to it.`,
    cause,
  })
}
