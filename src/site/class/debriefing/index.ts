/**
 * Two views of the class page: `#debriefing`, the slides for a projector, and `#tasks`, the instructors' table of learners
 * by tasks.
 */
import { button, el } from '../../elements/dom.ts'
import type { Desk } from '../desk.ts'
import { deck } from './deck.ts'
import { tasksView } from './tasks-view.ts'

/** The view that the page's address names; undefined for another address. These views ask for their own data. */
export function debriefingView(desk: Desk, signal: AbortSignal) {
  const [name, lab] = location.hash.split('/')
  const view = (element: HTMLElement) => ({ element, show: () => undefined })
  if (name === '#tasks' && desk.person.role !== 'helper') return view(tasksView(desk, signal))
  return name === '#debriefing' ? view(deck(desk, lab, signal)) : undefined
}

/** The ways to these views, for the class view. The debriefing opens in its own tab, which goes to the projector. */
export function debriefingLinks({ person }: Desk): readonly HTMLElement[] {
  const href = `/class/${location.search}#debriefing`
  const slides = el('a', { class: 'btn', href, target: '_blank' }, 'Debriefing')
  const tasks = button('Tasks', 'btn', () => (location.hash = 'tasks'))
  return person.role === 'helper' ? [slides] : [slides, tasks]
}
