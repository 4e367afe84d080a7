/** What staff should know about the class as a whole, in whole sentences. All functions are pure. */
import type { ErrorBody } from '../../lib/errors.ts'
import { manualPage } from '../../lib/manual.ts'
import type { ClassLabs, ClassState } from '../../wire/class-api.ts'
import type { PersonSummary } from '../../wire/person.ts'
import { day } from '../progress/words.ts'

type Noticed = Pick<
  ClassState,
  'closedAt' | 'forgetAt' | 'joinUrl' | 'labs' | 'seats' | 'seatLimit' | 'message'
>

/** One text for each line. `warnings` says what the server's machine lacks for a class. */
export function noticeWords(
  state: Noticed,
  { role }: PersonSummary,
  warnings: readonly ErrorBody[] = [],
): readonly string[] {
  const { closedAt, forgetAt, joinUrl, labs, seats, seatLimit, message } = state
  if (closedAt !== null)
    return [`The class is closed, and its labs are paused. ${deletionWords(forgetAt)}`]
  return [
    isOnlyHere(joinUrl) &&
      role === 'owner' &&
      `Only browsers on this machine can open the address to join. To let in others, see ${manualPage('teaching')}.`,
    ...warnings.map(sentences),
    seats.length >= seatLimit && `All seats are taken (${seats.length} of ${seatLimit}).`,
    ...labsWords(labs),
    message && `Everyone sees: “${message.text}” (from ${message.from ?? 'Instructor'})`,
  ].filter((words): words is string => Boolean(words))
}

export const deletionWords = (forgetAt: string | null): string =>
  forgetAt === null
    ? 'Its data is kept until an instructor sets a day in the class settings.'
    : `Its data is deleted on ${day(forgetAt)}.`

/** The server also prepares labs that nobody has asked for yet, and may run out of room with those. */
const NO_ROOM: ReadonlySet<string> = new Set(['no-cpu', 'no-memory', 'cluster-full'])

function labsWords({ starting, waiting, trouble }: ClassLabs): readonly string[] {
  const counts = [
    starting > 0 && `Labs that are starting: ${starting}.`,
    waiting > 0 && `Learners who are waiting for a lab: ${waiting}.`,
  ]
  const effect =
    waiting === 0 && NO_ROOM.has(trouble?.code ?? '')
      ? 'No learner is waiting, but no more labs can be started in advance'
      : 'Labs cannot be started'
  return [counts.filter(Boolean).join(' '), trouble ? `${effect}: ${sentences(trouble)}` : '']
}

const sentences = ({ message, hint = '' }: ErrorBody): string =>
  `${message.replace(/\.$/, '')}. ${hint}`.trim()

/** Whether an address means the machine on which the browser runs. */
function isOnlyHere(address: string): boolean {
  return ['localhost', '127.0.0.1', '[::1]'].includes(new URL(address).hostname)
}
