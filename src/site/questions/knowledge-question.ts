/**
 * `<Question>` on the page: judges the reader's answer, shows the explanation, and stores the answer with the progress.
 */
import { coded, el, setAttributes, setText } from '../elements/dom.ts'
import { keptAnswer, keepAnswer } from './kept-answers.ts'
import { type Judgement, type Question, judge, loadNumbers } from './question.ts'
import { moveItem, orderKeys } from './ordering.ts'
import { presentText } from './stored-option.ts'

export class KnowledgeQuestion extends HTMLElement {
  #abort: AbortController | undefined

  connectedCallback() {
    if (this.#abort) return
    this.#abort = new AbortController()
    const { signal } = this.#abort
    this.querySelector('form')?.addEventListener('submit', (event) => void this.#answer(event), {
      signal,
    })
    this.addEventListener('input', () => this.#open(), { signal })
    this.addEventListener('click', (event) => this.#onClick(event), { signal })
    this.addEventListener('keydown', (event) => this.#onKey(event), { signal })
    if (this.#asked.kind === 'number')
      this.addEventListener('focusin', () => void loadNumbers(), { signal, once: true })
    this.#ends()
    keptAnswer(this.#id, (given) => void this.#restore(given), signal)
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }

  get #id() {
    return this.dataset.question ?? ''
  }

  get #asked() {
    return JSON.parse(this.dataset.asked ?? '') as Question
  }

  get #list() {
    return this.querySelector('.question-order')
  }

  get #given(): readonly string[] {
    if (this.#list)
      return [...this.#list.querySelectorAll<HTMLElement>('[data-item]')].map(
        ({ dataset }) => dataset.item ?? '',
      )
    const inputs = [...this.querySelectorAll('input')]
    if (this.#asked.kind === 'number') return inputs.map(({ value }) => value)
    return inputs.filter(({ checked }) => checked).map(({ value }) => value)
  }

  /** Whether the reader still sees this answer. It may have changed while the code that reads numbers was loading. */
  #shows(given: readonly string[]): boolean {
    return this.isConnected && this.#given.join('\0') === given.join('\0')
  }

  async #answer(event: Event) {
    event.preventDefault()
    const given = this.#given
    const judgement = await judge(this.#asked, given)
    if (!this.#shows(given)) return
    this.#show(judgement)
    if (judgement.state === 'incomplete') this.querySelector('input')?.focus()
    else keepAnswer(this.#id, { given, right: judgement.state === 'right' })
  }

  #show({ state, message }: Judgement) {
    const invalid = state === 'incomplete'
    setAttributes(this, { 'data-state': state })
    for (const input of this.querySelectorAll('input[type=text]'))
      setAttributes(input, { 'aria-invalid': invalid ? 'true' : undefined })
    const verdict = this.querySelector('.question-verdict')
    if (verdict) verdict.replaceChildren(...coded(message))
    const details = this.querySelector('details')
    if (details) details.open = !invalid
  }

  /** Removes the verdict when the reader changes the answer. */
  #open() {
    if (this.dataset.state === undefined) return
    delete this.dataset.state
    const verdict = this.querySelector('.question-verdict')
    if (verdict) setText(verdict, '')
    for (const input of this.querySelectorAll('[aria-invalid]'))
      input.removeAttribute('aria-invalid')
  }

  async #restore(stored: readonly string[]) {
    const given = stored.map((option) => presentText(this, option))
    const { kind } = this.#asked
    // The verdict on this answer is shown already. If it were written again, screen readers would read it again.
    if (this.dataset.state !== undefined && this.#shows(given)) return
    for (const input of this.querySelectorAll('input')) {
      if (kind === 'number') input.value = given[0] ?? ''
      else input.checked = given.includes(input.value)
    }
    for (const item of given) {
      const row = this.#list?.querySelector(`[data-item="${CSS.escape(item)}"]`)
      if (row) this.#list?.append(row)
    }
    this.#ends()
    const shown = this.#given
    const judgement = await judge(this.#asked, given)
    if (judgement.state !== 'incomplete' && this.#shows(shown)) this.#show(judgement)
  }

  #onClick({ target }: Event) {
    if (!(target instanceof Element)) return
    const button = target.closest<HTMLElement>('[data-move]')
    if (button) this.#move(button, Number(button.dataset.move))
  }

  #onKey(event: KeyboardEvent) {
    if (!(event.target instanceof Element)) return
    const button = event.target.closest<HTMLElement>('[data-move]')
    const by = orderKeys[event.key]
    if (!button || by === undefined) return
    event.preventDefault()
    this.#move(button, by)
  }

  #move(button: HTMLElement, by: number) {
    const row = button.closest<HTMLElement>('[data-item]')
    const words = row && moveItem(row, by)
    if (!words) return
    this.#open()
    this.#ends()
    button.focus()
    this.#announce(words)
  }

  /** Tells screen readers where an item was moved. */
  #announce(words: string) {
    let told = this.querySelector('.question-moved')
    if (!told) {
      told = el('p', { class: 'question-moved sr-only', role: 'status' })
      this.append(told)
    }
    setText(told, words)
  }

  /**
   * Marks the buttons that cannot move their item: the first item cannot move up, and the last item cannot move down.
   * These buttons stay in the tab order.
   */
  #ends() {
    const rows = [...(this.#list?.children ?? [])]
    rows.forEach((row, index) => {
      for (const [by, end] of [
        ['-1', 0],
        ['1', rows.length - 1],
      ] as const) {
        const move = row.querySelector(`[data-move="${by}"]`)
        if (move) setAttributes(move, { 'aria-disabled': index === end ? 'true' : undefined })
      }
    })
  }
}
