/**
 * A prediction that the reader chooses before the experiment. The prediction is stored, and compared with the result.
 */
import { setText } from '../elements/dom.ts'
import { pageFacts, wholeLesson } from '../lab-state/page.ts'
import { readSetting, writeSetting } from '../lab-state/settings.ts'
import { labState, subscribe } from '../lab-state/store.ts'
import { presentText } from '../questions/stored-option.ts'

export class PredictFirst extends HTMLElement {
  #abort: AbortController | undefined
  /** The answer opens by itself only once, so that the reader can close it again. */
  #opened = false

  connectedCallback() {
    this.#abort = new AbortController()
    const { signal } = this.#abort
    const before = presentText(this, readSetting(this.#key) ?? '')
    for (const radio of this.querySelectorAll('input')) radio.checked = radio.value === before
    this.addEventListener(
      'change',
      ({ target }) => {
        if (!(target instanceof HTMLInputElement)) return
        writeSetting(this.#key, target.value)
        this.#compare()
      },
      { signal },
    )
    this.querySelector('details')?.addEventListener('toggle', () => this.#compare(), { signal })
    subscribe(() => this.#compare(), signal)
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }

  get #key() {
    return `predict:/${wholeLesson()}/${this.dataset.predict ?? ''}` as const
  }

  /** True if the reader has seen the result: the task that demonstrates it is passed, or the whole lab once was. */
  get #seen(): boolean {
    const { task } = this.dataset
    const { results, run, passedLabs, recorded } = labState()
    const { lab } = pageFacts()
    if (task === undefined || passedLabs.includes(lab ?? '')) return true
    if (recorded) return recorded[task]?.status === 'pass'
    // The results may still be those of the previous page's lab.
    const tasks = (run?.lab === lab && results?.tasks) || []
    return tasks.some(({ id, status }) => id === task && status === 'pass')
  }

  /** Says whether the prediction is right, as soon as the answer is shown. */
  #compare() {
    const choice = this.querySelector<HTMLInputElement>('input:checked')?.value
    const details = this.querySelector('details')
    const words = this.querySelector('.predict-words')
    if (choice === undefined || !details || !words) return
    if (!this.#opened && this.#seen) details.open = this.#opened = true
    const { answer } = this.dataset
    if (!this.#opened && !details.open)
      setText(words, 'Saved. The answer opens when you have seen it in the lab.')
    else if (answer === undefined) setText(words, 'Saved.')
    else setText(words, `Your prediction was ${answer === choice ? 'right' : 'not right'}.`)
  }
}
