/** A task in the lesson's text: readable without a lab, and with its verdict while a lab is running. */
import { subscribe } from '../lab-state/store.ts'
import { TaskCard } from './task-card.ts'

export class LabTask extends HTMLElement {
  #abort: AbortController | undefined

  connectedCallback() {
    if (this.#abort) return
    this.#abort = new AbortController()
    const { task = '' } = this.dataset
    const title = this.querySelector('.task-title')?.textContent.trim() ?? task
    const prose = [...(this.querySelector('.task-prose')?.childNodes ?? [])]
    const card = new TaskCard(task, title, 'h3', prose)
    this.replaceChildren(card.element)
    subscribe((state) => card.update(state), this.#abort.signal)
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }
}
