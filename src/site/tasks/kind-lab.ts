/** Turns a lesson into one without a lab while its lab, which needs kind, cannot run for this reader. */
import { kindObstacle, withoutLab } from '../dock/kind-support.ts'
import { pageFacts } from '../lab-state/page.ts'
import { type LabState, subscribe, update } from '../lab-state/store.ts'

class KindLab extends HTMLElement {
  #abort: AbortController | undefined
  #key = ''

  connectedCallback() {
    this.#abort = new AbortController()
    subscribe((state) => void this.#render(state), this.#abort.signal)
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }

  async #render(state: LabState) {
    const { session, labs, run } = state
    // The store may still have the lab of the previous page.
    const { lab, recording } = pageFacts()
    const isRunning = run !== null && run.lab === lab
    const key = [session, labs.length, isRunning].join()
    if (key === this.#key) return
    this.#key = key
    const obstacle = isRunning ? null : await kindObstacle({ ...state, lab })
    if (key !== this.#key || !this.isConnected) return
    this.toggleAttribute('data-obstacle', obstacle !== null)
    if (obstacle && recording !== null) return update({ watched: lab })
    this.toggleAttribute('data-blocked', obstacle !== null)
    const words = obstacle
      ? [
          `You cannot start it here. ${obstacle.why} Its commands have no recording. `,
          ...withoutLab(),
        ]
      : []
    this.querySelector('[role=status]')?.replaceChildren(...words)
    if (!obstacle) return
    // No task can be passed here, so a prediction must not wait for one.
    for (const { dataset } of document.querySelectorAll<HTMLElement>('predict-first'))
      delete dataset.task
    update({})
  }
}

customElements.define('kind-lab', KindLab)
