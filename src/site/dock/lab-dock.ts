/**
 * The dock beside the lesson. This element controls the dock's position and width, and whether the dock is open. The
 * contents are separate elements that follow the store. The router keeps the dock when the page changes.
 */
import { enterPage } from '../lab-state/actions.ts'
import { draggable } from '../elements/draggable.ts'
import { pageFacts } from '../lab-state/page.ts'
import { readSetting, writeSetting } from '../lab-state/settings.ts'
import { labState } from '../lab-state/store.ts'

type DockView = 'open' | 'closed'

/** The lesson's share of the window, in percent. */
const LESSON_SHARE = { min: 25, max: 70 }

/** The share that applies until the reader chooses one. It depends on the page's styles. */
const usualShare = (): number =>
  Number(getComputedStyle(document.documentElement).getPropertyValue('--usual-lesson-share'))

export class LabDock extends HTMLElement {
  #abort: AbortController | undefined

  connectedCallback() {
    // The router may add the dock of the next page to the document for a moment and then remove it. Start only if this
    // dock is still in the document afterwards.
    queueMicrotask(() => {
      if (this.isConnected && !this.#abort) this.#start()
    })
  }

  disconnectedCallback() {
    queueMicrotask(() => {
      if (this.isConnected) return
      this.#abort?.abort()
      this.#abort = undefined
    })
  }

  /**
   * Empty on purpose. If this method exists, `moveBefore` calls it instead of the two callbacks above, so the dock
   * keeps running when the router moves it.
   */
  connectedMoveCallback() {}

  #start() {
    this.#abort = new AbortController()
    const { signal } = this.#abort
    this.#edge(signal)
    this.#rail?.addEventListener('click', () => this.open(), { signal })
    this.addEventListener('halab:collapse', () => this.#collapse(), { signal })
    this.addEventListener('click', (event) => this.#onSwitch(event), { signal })
    document.addEventListener('halab:show-lab', () => this.open(), { signal })
    document.addEventListener('astro:after-swap', () => this.#onPage(), { signal })
    // The reader may paste a link with a new token over the page's own address. The browser then does not reload the
    // page, because only the fragment changes.
    const onHash = () => location.hash.startsWith('#token=') && this.#onPage()
    window.addEventListener('hashchange', onHash, { signal })
    document.addEventListener('visibilitychange', () => this.#onReturn(), { signal })
    this.#onPage()
  }

  /** Makes the lab visible: expands the dock, and on small screens shows it instead of the lesson. */
  open() {
    this.#show('open')
    this.#view('lab')
  }

  get #rail() {
    return this.querySelector<HTMLButtonElement>('.dock-rail')
  }

  #onPage() {
    const page = pageFacts()
    const remembered = readSetting('dock') === 'closed' ? 'closed' : 'open'
    const without = page.run === null ? 'none' : 'window'
    document.documentElement.dataset.dock = page.lab === null ? without : remembered
    this.#applyShare(Number(readSetting('lesson-width')) || usualShare())
    this.#view(page.run === null ? 'lesson' : 'lab')
    void enterPage(page)
  }

  /**
   * Called when the page becomes visible or hidden. A visible page looks for its lab again, because the lab may have
   * been started on another page in the meantime.
   */
  #onReturn() {
    const { session, lab, run, starting, error } = labState()
    const waits = session === 'open' && lab !== null && !run && !starting && !error
    if (waits && document.visibilityState === 'visible') void enterPage(pageFacts())
  }

  #show(view: DockView) {
    writeSetting('dock', view)
    document.documentElement.dataset.dock = view
    this.#rail?.setAttribute('aria-expanded', String(view === 'open'))
    window.dispatchEvent(new Event('resize'))
  }

  #collapse() {
    this.#show('closed')
    this.#rail?.focus()
  }

  #onSwitch(event: MouseEvent) {
    if (!(event.target instanceof Element)) return
    const pressed = event.target.closest<HTMLElement>('[data-view]')
    const view = pressed?.dataset.view
    if (view !== 'lesson' && view !== 'lab') return
    this.#view(view)
    // A button can lead to one part of the lab, because the map and the terminals are a full screen apart.
    const part = pressed?.dataset.part
    if (part) this.querySelector(part)?.scrollIntoView({ block: 'start' })
  }

  /** Small screens show either the lesson or the lab. */
  #view(view: 'lesson' | 'lab') {
    document.documentElement.dataset.view = view
    for (const button of this.querySelectorAll<HTMLElement>('[data-view][aria-pressed]'))
      button.setAttribute('aria-pressed', String(button.dataset.view === view))
  }

  #edge(signal: AbortSignal) {
    const edge = this.querySelector<HTMLElement>('.dock-edge')
    if (!edge) return
    draggable(edge, {
      ...LESSON_SHARE,
      axis: 'x',
      start: () => {
        writeSetting('lesson-width', '')
        this.#applyShare(usualShare())
      },
      apply: (share) => {
        writeSetting('lesson-width', String(share))
        this.#applyShare(share)
      },
      signal,
    })
  }

  #applyShare(share: number) {
    document.documentElement.style.setProperty('--lesson-share', String(share))
    this.querySelector('.dock-edge')?.setAttribute('aria-valuenow', String(share))
  }
}
