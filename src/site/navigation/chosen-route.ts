/**
 * Remembers the route that the reader chose on the front page, so that a passed lab leads to the next lesson of that
 * route. A reader who begins the whole course, or picks a lesson from the list, has left the route.
 */
import { writeSetting } from '../lab-state/settings.ts'

const CHOICES = 'a[data-route], .course a, a.begin:not([data-resumes])'

document.addEventListener('click', ({ target }) => {
  const link = target instanceof Element ? target.closest<HTMLElement>(CHOICES) : null
  if (link) writeSetting('route', link.dataset.route ?? '')
})
