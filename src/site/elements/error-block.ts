/** How errors get onto a page: without their codes, and for a learner of a class without what only its server's owner can use. */
import type { ErrorBody } from '../../lib/errors.ts'
import { labState } from '../lab-state/store.ts'
import { coded, el } from './dom.ts'

/** A command of the server's machine, an option, a variable, a path, a file or a log. */
const OF_SERVER =
  /[`“](halab|npm) | --\w|[A-Z]_[A-Z]|(^|[ (])\/\S+\/|\w\.(ts|json|md|sqlite)\b|'s log|’s log/

/** The error as the reader of this page should get it. A learner with `halab join` does run the machine. */
function forReader({ code, message, hint }: ErrorBody): ErrorBody {
  const { person } = labState()
  const isInClass = person
    ? person.role === 'learner' && !person.hasOwnMachine
    : location.pathname.startsWith('/join')
  const isHidden = (words = '') => isInClass && OF_SERVER.test(words)
  return {
    code,
    message: isHidden(message) ? 'Something has failed on the server' : message,
    hint: isHidden(message) || isHidden(hint) ? 'If this continues, tell your instructor.' : hint,
  }
}

/** The message and the hint as sentences, for `setWords`. */
export function errorWords(error: ErrorBody): string {
  const { message, hint } = forReader(error)
  return [message, hint].flatMap((each) => each?.replace(/([^.?!])$/, '$1.') ?? []).join(' ')
}

/** Creates a block with the message and the hint of an error. */
export function errorBlock(error: ErrorBody): HTMLElement {
  const { code, message, hint } = forReader(error)
  return el(
    'div',
    { class: 'error-words', 'data-code': code },
    el('p', {}, el('strong', {}, ...coded(message))),
    hint && el('p', {}, ...coded(hint)),
  )
}
