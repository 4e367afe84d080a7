/** Shown instead of the lab while the reader waits for one: the place in the queue, and a way to stop waiting. */
import { button, el, setText } from '../elements/dom.ts'
import { stopWaiting } from '../lab-state/request-lab.ts'
import { type LabState, labState, subscribe } from '../lab-state/store.ts'
import { otherRun } from './other-run.ts'

/** A screen reader says only what changes in a status, so the status is empty for this long after it has appeared. */
const ANNOUNCE_AFTER_MS = 100

const awaitedLab = ({ run, lab }: LabState): string => run?.lab ?? lab ?? ''

class LabWaiting extends HTMLElement {
  #abort: AbortController | undefined
  readonly #place = el('p', { role: 'status' })
  readonly #hint = el('p')
  /** The reader's other labs. Ending one of them makes room. */
  readonly #others = el('div')
  #listed = ''

  connectedCallback() {
    this.#abort = new AbortController()
    const stop = button('Stop waiting', 'btn', () => stopWaiting(awaitedLab(labState())))
    const [title, note] = labState().run
      ? ['Waiting for room for your lab', 'Your lab stays paused until it is your turn.']
      : ['Waiting for a lab', 'The lab starts by itself.']
    this.replaceChildren(
      el(
        'div',
        { class: 'notice start' },
        el('h2', {}, title),
        ...[this.#place, this.#hint, stop],
        el('p', { class: 'start-note' }, `${note} Keep this page open.`),
        this.#others,
      ),
    )
    const { signal } = this.#abort
    setTimeout(() => {
      if (!signal.aborted) subscribe((state) => this.#render(state), signal)
    }, ANNOUNCE_AFTER_MS)
  }

  #render(state: LabState) {
    const { queued, otherRuns } = state
    const place = queued[awaitedLab(state)]
    if (!place) return
    setText(this.#place, place.message)
    setText(this.#hint, place.hint ?? '')
    const names = otherRuns.map(({ name }) => name).join(' ')
    if (names === this.#listed) return
    this.#listed = names
    this.#others.replaceChildren(...otherRuns.map(otherRun))
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }
}

customElements.define('lab-waiting', LabWaiting)
