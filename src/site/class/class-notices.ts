/** The notices about the class as a whole, a line each. */
import type { ErrorBody } from '../../lib/errors.ts'
import type { ClassState, ClassWarnings } from '../../wire/class-api.ts'
import { el } from '../elements/dom.ts'
import { setLinkedText } from '../elements/manual-links.ts'
import { get } from '../lab-state/api.ts'
import type { Desk } from './desk.ts'
import { keyedList } from './keyed-list.ts'
import { noticeWords } from './notice-words.ts'

interface ClassNotices {
  readonly element: HTMLElement
  show(state: ClassState): void
}

export function classNotices(desk: Desk): ClassNotices {
  // A screen reader says only the line that is new.
  const element = el('div', { class: 'class-notice', role: 'status', 'aria-atomic': 'false' })
  const lines = keyedList<string>(
    element,
    (words) => words,
    () => {
      const line = el('p')
      return { element: line, show: (words) => setLinkedText(line, words) }
    },
  )
  let warnings: readonly ErrorBody[] = []
  const show = (state: ClassState) => lines.show(noticeWords(state, desk.person, warnings))
  const { id, closedAt } = desk.state()
  // Only the owner can change the machine. If the request fails, the page reports the lost connection anyway.
  if (desk.person.role === 'owner' && closedAt === null)
    get<ClassWarnings>(`/class/warnings?class=${encodeURIComponent(id)}`).then(
      (answer) => {
        warnings = answer.warnings ?? []
        show(desk.state())
      },
      () => undefined,
    )
  return { element, show }
}
