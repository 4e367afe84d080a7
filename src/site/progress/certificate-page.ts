/**
 * The certificate page. It gets the learner's progress from the server, and the learner's name from this browser, where
 * the name is stored.
 */
import { setText } from '../elements/dom.ts'
import { readSetting, writeSetting } from '../lab-state/settings.ts'
import { type LabState, subscribe } from '../lab-state/store.ts'
import { certificateOf } from './certificate.ts'
import { certificateText, figuresOf, kindOf, lane, moduleOf } from './certificate-sheet.ts'
import type { CourseOutline } from './outline.ts'
import { labPoints, notices } from './words.ts'

/** Largest number of labs that fit on one A4 page at a comfortable size. */
const MANY_LABS = 24

class CertificatePage extends HTMLElement {
  #abort: AbortController | undefined

  connectedCallback() {
    this.#abort = new AbortController()
    const { signal } = this.#abort
    const name = this.querySelector('input')
    if (name) {
      name.value = readSetting('certificate-name') ?? ''
      name.addEventListener('input', () => this.#name(name.value), { signal })
      this.#name(name.value)
    }
    this.querySelector('form')?.addEventListener('submit', (event) => {
      event.preventDefault()
      print()
    })
    subscribe((state) => this.#render(state), signal)
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }

  #name(name: string) {
    writeSetting('certificate-name', name)
    this.#set('.certificate-name', name.trim())
  }

  #render(state: LabState) {
    this.#set('.progress-notice', notices[state.session])
    const ready = state.session === 'open' && state.labs.length > 0
    for (const part of this.querySelectorAll<HTMLElement>('form, .sheet')) part.hidden = !ready
    if (!ready) return
    const course = JSON.parse(this.dataset.course ?? '[]') as CourseOutline
    const certificate = certificateOf(course, state, (lab) => labPoints(state.labs, lab))
    this.#set('.certificate-kind', kindOf(certificate))
    this.#set('.certificate-deed', certificateText(certificate, this.dataset.title))
    this.#fill('.certificate-figures', figuresOf(certificate))
    this.#fill('.certificate-lane', [lane(certificate.modules)])
    this.#fill('.certificate-modules', certificate.modules.map(moduleOf))
    const many = certificate.tallies.labs.of > MANY_LABS
    this.querySelector('.certificate-modules')?.toggleAttribute('data-many', many)
  }

  #set(selector: string, text: string) {
    const element = this.querySelector(selector)
    if (element) setText(element, text)
  }

  #fill(selector: string, children: readonly Element[]) {
    this.querySelector(selector)?.replaceChildren(...children)
  }
}

customElements.define('certificate-page', CertificatePage)
