/** `<DesignReview>` on the page: keeps the reader's choices in the browser, reviews them, and sends them to the lab. */
import {
  CHOICES,
  CHOICE_IDS,
  COMPANIES,
  type ChoiceId,
  type Company,
  type CompanyId,
  type Draft,
  designLine,
  isComplete,
  leftToProvider,
  missingIn,
  readDraft,
  review,
  summaryOf,
} from '../../../labs/design-review/rules/index.ts'
import { el, setAttributes, setText, setWords } from '../elements/dom.ts'
import { readSetting, writeSetting } from '../lab-state/settings.ts'
import { subscribe } from '../lab-state/store.ts'
import { type LessonTitles, resultList } from './result-list.ts'
import { sendDesign } from './send-design.ts'

class DesignReview extends HTMLElement {
  #abort: AbortController | undefined
  /** Once the reader has asked for a review, the result follows every change. */
  #isReviewed = false

  connectedCallback() {
    if (this.#abort) return
    this.#abort = new AbortController()
    const { signal } = this.#abort
    const send = this.#part('[data-send]')
    this.addEventListener('change', () => this.#onChange(), { signal })
    this.addEventListener('submit', (event) => this.#onSubmit(event), { signal })
    send.addEventListener('click', () => void this.#send(send), { signal })
    subscribe(({ session }) => (send.hidden = session !== 'open'), signal)
    this.#restore()
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }

  get #company(): Company {
    return COMPANIES[this.dataset.company as CompanyId]
  }

  #part(selector: string): HTMLElement {
    return this.querySelector<HTMLElement>(selector)!
  }

  #select(id: ChoiceId): HTMLSelectElement {
    return this.#part(`select[name="${id}"]`) as HTMLSelectElement
  }

  /** The values of these lists. */
  #chosen(ids: readonly ChoiceId[]): Draft {
    const values = ids.map((id) => [id, this.#select(id).value] as const)
    return Object.fromEntries(values.filter(([, value]) => value !== ''))
  }

  /** The company's own choices. The lists that a provider replaces keep their values, in case the reader goes back. */
  get #draft(): Draft {
    const provided = leftToProvider(this.#chosen(CHOICE_IDS))
    return this.#chosen(CHOICE_IDS.filter((id) => !provided.includes(id)))
  }

  #restore() {
    const { draft } = readDraft(readSetting(`design:${this.#company.id}`) ?? '')
    for (const id of CHOICE_IDS) this.#select(id).value = draft[id] ?? ''
    this.#isReviewed = isComplete(draft)
    this.#render()
  }

  #onChange() {
    writeSetting(`design:${this.#company.id}`, designLine(this.#chosen(CHOICE_IDS)))
    setText(this.#part('.design-sent'), '')
    this.#render()
  }

  #onSubmit(event: Event) {
    event.preventDefault()
    // Screen readers read the summary only if it changes.
    this.#part('.design-summary').replaceChildren()
    this.#review()
  }

  #review() {
    this.#isReviewed = true
    this.#render()
    const [missing] = missingIn(this.#draft)
    if (missing) this.#select(missing).focus()
    else this.#part('.design-verdict').scrollIntoView({ block: 'nearest' })
  }

  async #send(button: HTMLElement) {
    this.#review()
    const draft = this.#draft
    // `disabled` is not used here, because the button would lose the focus.
    if (!isComplete(draft) || button.ariaDisabled === 'true') return
    button.ariaDisabled = 'true'
    setText(this.#part('.design-sent'), '')
    setWords(this.#part('.design-sent'), await sendDesign(this.#company.id, draft))
    button.ariaDisabled = null
  }

  #render() {
    const draft = this.#draft
    const missing = this.#isReviewed ? missingIn(draft) : []
    for (const id of CHOICE_IDS)
      setAttributes(this.#select(id), {
        hidden: leftToProvider(draft).includes(id),
        'aria-invalid': missing.includes(id) && 'true',
      })
    const words = (designLine(draft) || 'No choice has been made yet.').split(/( )/)
    this.#part('.design-text code').replaceChildren(
      ...words.map((word) => (word === ' ' ? word : el('span', { 'data-word': true }, word))),
    )
    if (!this.#isReviewed) return
    if (!isComplete(draft)) {
      const labels = missing.map((id) => CHOICES[id].label)
      return this.#show('incomplete', `Make these choices first: ${labels.join(', ')}.`)
    }
    const result = review(draft, this.#company)
    const list = resultList(result, JSON.parse(this.dataset.titles ?? '') as LessonTitles)
    this.#show(
      result.findings.length === 0 ? 'pass' : 'fail',
      summaryOf(result, this.#company),
      list,
    )
  }

  #show(state: 'incomplete' | 'pass' | 'fail', summary: string, ...list: readonly Node[]) {
    this.dataset.state = state
    setText(this.#part('.design-summary'), summary)
    this.#part('.design-result').replaceChildren(...list)
  }
}

customElements.define('design-review', DesignReview)
