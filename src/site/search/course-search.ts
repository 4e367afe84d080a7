/** The search dialog. What it searches with loads when it is opened for the first time. */
import type { Hit } from './hits.ts'

class CourseSearch extends HTMLElement {
  #abort: AbortController | undefined

  connectedCallback() {
    this.#abort = new AbortController()
    const { signal } = this.#abort
    const button = this.querySelector<HTMLButtonElement>('.open')
    if (button) button.disabled = false
    button?.addEventListener('click', () => this.#open(), { signal })
    this.#input?.addEventListener('input', () => void this.#search(), { signal })
    this.#input?.form?.addEventListener('submit', (event) => void this.#goToFirst(event), {
      signal,
    })
    // A link to a heading of the open page swaps no page.
    this.querySelector('.hits')?.addEventListener('click', () => this.#dialog?.close(), { signal })
    const close = this.querySelector('.close')
    close?.addEventListener('click', () => this.#dialog?.close(), { signal })
    document.addEventListener('keydown', (event) => this.#onKey(event), { signal })
    document.addEventListener('astro:after-swap', () => this.#dialog?.close(), { signal })
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }

  get #dialog() {
    return this.querySelector('dialog')
  }

  get #input() {
    return this.querySelector('input')
  }

  #open() {
    this.#dialog?.showModal()
    this.#input?.focus()
    // A failure is reported by the first search.
    import('./hits.ts').catch(() => {})
  }

  #onKey(event: KeyboardEvent) {
    if (event.key !== 'k' || !(event.ctrlKey || event.metaKey) || !this.offsetWidth) return
    // In a terminal, Ctrl+K belongs to the shell (cut to the end of the line).
    if (event.target instanceof Element && event.target.closest('.xterm')) return
    event.preventDefault()
    if (this.#dialog?.open) this.#dialog.close()
    else this.#open()
  }

  /**
   * Opens the first hit when Enter is pressed. The list may still show the hits for an earlier term, so this method
   * searches again first.
   */
  async #goToFirst(event: Event) {
    event.preventDefault()
    if (await this.#search()) this.querySelector<HTMLElement>('.hits a')?.click()
  }

  /** Searches for the current term. Returns whether the list now shows the hits for that term. */
  async #search(): Promise<boolean> {
    const term = this.#input?.value.trim() ?? ''
    const count = this.querySelector('.count')
    const list = this.querySelector('.hits')
    if (!count || !list) return false
    try {
      const { search } = await import('./hits.ts')
      // In the manual, only the manual is searched.
      const found = await search(term, document.getElementById('manual') ? 'manual' : 'all')
      if (!found) return false
      count.textContent = term === '' ? '' : words(found.count, term)
      list.replaceChildren(...found.hits.map(item))
      return true
    } catch {
      count.textContent = 'The search index could not be loaded. It exists only in the built site.'
      return false
    }
  }
}

function words(n: number, term: string): string {
  return `${n === 0 ? 'Nothing' : n === 1 ? '1 page' : `${n} pages`} found for “${term}”`
}

function item(hit: Hit): HTMLLIElement {
  const entry = document.createElement('li')
  const link = document.createElement('a')
  link.href = hit.url
  const title = document.createElement('strong')
  title.textContent = hit.title
  const excerpt = document.createElement('span')
  excerpt.textContent = hit.excerpt
  link.append(title, excerpt)
  entry.append(link)
  return entry
}

customElements.define('course-search', CourseSearch)
