/** The link to a learner's assignments in the header. A phone has room only for its icon. */
import { el, svg } from '../elements/dom.ts'

export function assignmentsLink(): HTMLElement {
  const sheet = svg('path', { d: 'M3 1.5h10v13H3zM5.5 8.2l1.8 1.8l3.2-3.8' })
  return el(
    'a',
    {
      class: 'btn seat-assignments',
      href: '/assignments/',
      'aria-label': 'Assignments',
      hidden: true,
    },
    svg('svg', { viewBox: '0 0 16 16', 'aria-hidden': 'true' }, sheet),
    el('span', {}, 'Assignments'),
  )
}
