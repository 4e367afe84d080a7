/** The link on the front page: to the first lesson or, once the progress is loaded, to where the reader left off. */
import { setAttributes, setText } from '../elements/dom.ts'
import { subscribe } from '../lab-state/store.ts'
import { type CourseOutline, resumeAt } from './outline.ts'
import { whereLeft } from './reading-place.ts'
import { ACTIONS } from './resume-card.ts'

class ResumeLesson extends HTMLElement {
  #abort: AbortController | undefined

  connectedCallback() {
    this.#abort = new AbortController()
    const course = JSON.parse(this.dataset.course ?? '[]') as CourseOutline
    const link = this.querySelector('a')
    const mine = this.querySelector<HTMLElement>('[data-mine]')
    subscribe((state) => {
      if (!link || !mine || state.lessons.length === 0) return
      mine.hidden = false
      const place = resumeAt(course, state)
      if (!place) return
      setText(link, `${ACTIONS[place.why]}: ${place.lesson.title}`)
      setAttributes(link, { href: whereLeft(place.lesson), 'data-resumes': true })
    }, this.#abort.signal)
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }
}

customElements.define('resume-lesson', ResumeLesson)
