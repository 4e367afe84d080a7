/** The form of the playground. It keeps the choice, its controls and the page's address the same. */
import { type Choice, DEFAULT_CHOICE, refusalsOf } from '../../wire/playground/index.ts'
import { onSite } from '../base.ts'
import { el, setAttributes, setText } from '../elements/dom.ts'
import { errorBlock } from '../elements/error-block.ts'
import { onPage } from '../lab-state/page.ts'
import { type LabState, labState, subscribe } from '../lab-state/store.ts'
import { pathWith, readAddress } from './address.ts'
import { drawingElement } from './drawing-element.ts'
import { changedChoice } from './fields.ts'
import { formActions } from './form-actions.ts'
import { outlook } from './outlook.ts'
import { changePlan, followOffer, plan, playgroundRun } from './plan.ts'
import { timersWords } from './words.ts'

class PlaygroundForm extends HTMLElement {
  #abort: AbortController | undefined
  /** Until the address or the reader has made a choice, the form shows the cluster that is running. */
  #hasChoice = false

  connectedCallback() {
    this.#abort = new AbortController()
    const { signal } = this.#abort
    this.addEventListener('input', ({ target }) => this.#onInput(target), { signal })
    this.#part('.play-end').replaceChildren(...formActions(signal))
    // The router changes the address only after it has added this element.
    onPage(() => this.#readAddress(), signal)
    subscribe((state) => this.#showRunning(state), signal)
    followOffer(signal)
    nameSwitch('Choice')
  }

  disconnectedCallback() {
    this.#abort?.abort()
    nameSwitch('Lesson')
  }

  #part(selector: string): HTMLElement {
    return this.querySelector<HTMLElement>(selector)!
  }

  #readAddress() {
    const { choice, mistake } = readAddress(location.search)
    const box = this.#part('.play-link')
    box.hidden = !mistake
    box.replaceChildren(
      ...(mistake ? [el('p', {}, 'The form cannot show this link.'), errorBlock(mistake)] : []),
    )
    this.#hasChoice = choice !== undefined
    this.#fill(choice ?? DEFAULT_CHOICE)
    this.#showRunning(labState())
  }

  #showRunning(state: LabState) {
    const run = playgroundRun(state)
    if (this.#hasChoice || !run) return
    this.#hasChoice = true
    this.#fill(readAddress(run.choice ?? '').choice ?? DEFAULT_CHOICE)
    // A link with a mistake stays, so that it can be corrected.
    if (this.#part('.play-link').hidden) writeAddress()
  }

  #onInput(target: EventTarget | null) {
    if (!(target instanceof HTMLInputElement)) return
    this.#hasChoice = true
    this.#part('.play-link').hidden = true
    this.#show(changedChoice(plan().choice, target))
    writeAddress()
  }

  /** Shows a choice that was not made in the form, and opens the groups in which it has something. */
  #fill(choice: Choice) {
    for (const input of this.querySelectorAll<HTMLInputElement>('[type=number]'))
      input.value = String(choice[input.name as keyof Choice])
    this.#show(choice)
    setAttributes(this.#part('.play-addons'), { open: choice.addons.length > 0 })
    setAttributes(this.#part('.play-timers'), {
      open: timersWords(choice) !== timersWords(DEFAULT_CHOICE),
    })
  }

  #show(choice: Choice) {
    changePlan({ choice })
    const refused = refusalsOf(choice).map(({ field }) => field)
    for (const input of this.querySelectorAll('input')) {
      const field = input.name as keyof Choice
      input.checked = [choice[field]].flat().map(String).includes(input.value)
      input.disabled = field === 'members' && choice.etcd === 'stacked'
    }
    for (const field of this.querySelectorAll<HTMLElement>('[data-field]')) {
      const isRefused = refused.includes(field.dataset.field as keyof Choice)
      setAttributes(field, {
        'aria-invalid': isRefused && 'true',
        'aria-describedby': isRefused && 'play-outlook',
      })
    }
    setText(this.#part('.play-timers summary span'), timersWords(choice))
    setText(this.#part('.play-addons summary span'), choice.addons.join(', ') || 'none')
    this.#part('#play-outlook').replaceChildren(...outlook(choice))
    this.#part('.play-cluster').replaceChildren(
      ...(refused.length === 0 ? [drawingElement(choice)] : []),
    )
  }
}

function writeAddress() {
  const path = pathWith(plan().choice, location.search)
  // While the router changes the page, the address is still that of the previous page.
  if (path !== null && location.pathname === onSite('/playground/'))
    history.replaceState(history.state, '', onSite(path) + location.hash)
}

/** Names the button with which a small screen goes from the lab back to the page. The router keeps this button. */
function nameSwitch(label: string) {
  const button = document.querySelector('.dock-switch [data-view=lesson]')
  if (button) setText(button, label)
}

customElements.define('playground-form', PlaygroundForm)
