/** The number of completed labs in the course, in the header. */
import { setText } from '../elements/dom.ts'
import { subscribe } from '../lab-state/store.ts'

class CourseProgress extends HTMLElement {
  #abort: AbortController | undefined

  connectedCallback() {
    this.#abort = new AbortController()
    const always = (this.dataset.labs ?? '').split(' ').filter(Boolean)
    const onKind = (this.dataset.kind ?? '').split(' ')
    const words = this.querySelector('.words')
    subscribe(({ session, passedLabs }) => {
      if (session !== 'open' || !words) return
      const labs = [...always, ...onKind.filter((lab) => passedLabs.includes(lab))]
      const done = labs.filter((lab) => passedLabs.includes(lab)).length
      setText(words, `${done} of ${labs.length} labs`)
      this.style.setProperty('--share', String(labs.length === 0 ? 0 : done / labs.length))
    }, this.#abort.signal)
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }
}

customElements.define('course-progress', CourseProgress)
