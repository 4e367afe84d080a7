/**
 * Reports to the server that a lesson was read to its end. This is the case if the end was visible for a moment, or if
 * the reader opened the next lesson.
 */
import { put } from '../lab-state/api.ts'
import { onPage, pageFacts } from '../lab-state/page.ts'
import { labState } from '../lab-state/store.ts'
import { keepReadingPlace } from './reading-place.ts'

/** The end of the lesson must be visible for this long. Otherwise the reader may only be scrolling past it. */
const IN_VIEW_MS = 2_000

let timer: ReturnType<typeof setTimeout> | undefined
const observer = new IntersectionObserver((entries) => {
  clearTimeout(timer)
  if (entries.at(-1)?.isIntersecting) timer = setTimeout(tell, IN_VIEW_MS)
})

function tell() {
  observer.disconnect()
  const { lesson } = pageFacts()
  const { session, lessons } = labState()
  const known = lessons.some(({ id, doneAt }) => id === lesson && doneAt !== null)
  if (lesson === null || session !== 'open' || known) return
  // Ignore errors: the reader has not asked for this request, and does not need to know that it failed.
  void put(`/progress/lessons/${encodeURIComponent(lesson)}`, { state: 'done' }).catch(() => {})
}

onPage(({ lesson }) => {
  clearTimeout(timer)
  observer.disconnect()
  const end = document.querySelector('main footer')
  if (lesson !== null && end) observer.observe(end)
}, new AbortController().signal)

document.addEventListener('click', ({ target }) => {
  if (target instanceof Element && target.closest('main a[rel=next], .route-steps a')) tell()
})

keepReadingPlace()
