/** Lets the reader step through a figure. Without this script, and on paper, the figure is whole and lists its steps. */
class FigureSteps extends HTMLElement {
  /** 0 shows the whole figure. */
  #step = 0

  connectedCallback() {
    // Both stay with the element when the router moves it, so they are assigned and not added.
    this.onclick = ({ target }) => {
      const move = target instanceof HTMLElement ? target.dataset['move'] : undefined
      if (move) this.#move(Number(move))
    }
    this.onkeydown = (event) => {
      const move = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
      if (!move || event.altKey || event.metaKey) return
      event.preventDefault()
      this.#move(move)
    }
  }

  /** After the last step comes the whole figure again. */
  #move(by: number) {
    const captions = [...this.querySelectorAll('li')]
    const step = (this.#step = Math.max(0, this.#step + by) % (captions.length + 1))
    for (const group of this.querySelectorAll<SVGElement>('[data-step]'))
      group.classList.toggle('to-come', step > 0 && Number(group.dataset['step']) > step)
    const caption = captions[step - 1]?.cloneNode(true).childNodes
    const said = caption ? [`${step} of ${captions.length}: `, ...caption] : []
    this.querySelector('[role=status]')?.replaceChildren(...said)
    const [next, back] = this.querySelectorAll('button')
    if (!back || !next) return
    if (step === 0 && document.activeElement === back) next.focus()
    back.hidden = step === 0
    next.textContent = step === 0 ? 'Step through' : step < captions.length ? 'Next' : 'Show all'
  }
}

customElements.define('figure-steps', FigureSteps)
