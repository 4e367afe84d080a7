/**
 * The progress page. The built page contains the course, and this element adds the learner's progress from the server.
 */
import { counted } from '../../lib/words.ts'
import { el, setText, setWords } from '../elements/dom.ts'
import { errorWords } from '../elements/error-block.ts'
import { type LabState, subscribe } from '../lab-state/store.ts'
import { type CourseOutline, resumeAt, talliesOf } from './outline.ts'
import { renderLesson } from './lesson-row.ts'
import { renderResume } from './resume-card.ts'
import { labPoints, notices } from './words.ts'

class MyProgress extends HTMLElement {
  #abort: AbortController | undefined
  #course: CourseOutline = []

  connectedCallback() {
    this.#abort = new AbortController()
    this.#course = JSON.parse(this.dataset.course ?? '[]') as CourseOutline
    subscribe((state) => this.#render(state), this.#abort.signal)
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }

  #render(state: LabState) {
    const notice = this.querySelector('.progress-notice')
    if (notice)
      setWords(notice, state.unwritten ? errorWords(state.unwritten) : notices[state.session])
    // The labs and the progress are loaded together, so without labs there is no progress to show yet.
    if (state.session !== 'open' || state.labs.length === 0) return
    this.#renderTallies(state)
    const card = this.querySelector('.resume')
    if (card) renderResume(card, resumeAt(this.#course, state))
    for (const [n, section] of [...this.querySelectorAll('.progress-module')].entries()) {
      const lessons = this.#course[n]?.lessons ?? []
      const { done, of } = talliesOf(lessons, state, () => 0).lessons
      const words = section.querySelector('.module-words')
      if (words) setText(words, `${done} of ${counted(of, 'lesson')} done`)
      for (const [place, row] of [...section.querySelectorAll('.progress-lesson')].entries()) {
        const lesson = lessons[place]
        if (lesson) renderLesson(row, lesson, state)
      }
    }
  }

  #renderTallies(state: LabState) {
    const lessons = this.#course.flatMap((module) => module.lessons)
    const tallies = talliesOf(lessons, state, (lab) => labPoints(state.labs, lab))
    for (const cell of this.querySelectorAll<HTMLElement>('.tallies dd')) {
      const { done, of } = tallies[cell.dataset.tally as keyof typeof tallies]
      cell.replaceChildren(el('strong', {}, String(done)), ` of ${of}`)
    }
  }
}

customElements.define('my-progress', MyProgress)
