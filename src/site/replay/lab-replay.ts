/**
 * A recording in the text: `<lab-replay data-src="/recordings/….jsonl.gz">`.
 * It shows its original content until the reader scrolls near it; then the map
 * and the timeline load. Without `data-src`, it is the map of the front page, which a visitor breaks.
 */
/** Loading begins when the element is this close to the visible part of the page. */
const NEAR = '300px'

class LabReplay extends HTMLElement {
  #abort: AbortController | undefined

  connectedCallback() {
    this.#abort = new AbortController()
    const { signal } = this.#abort
    const observer = new IntersectionObserver(
      ([entry]) => {
        if (!entry?.isIntersecting) return
        observer.disconnect()
        void this.#load(signal)
      },
      { rootMargin: NEAR },
    )
    observer.observe(this)
    signal.addEventListener('abort', () => observer.disconnect())
  }

  disconnectedCallback() {
    this.#abort?.abort()
  }

  async #load(signal: AbortSignal) {
    const { src } = this.dataset
    try {
      if (src === undefined) await (await import('./break-it.ts')).breakIt(this, signal)
      else {
        const [{ loadRecording }, { replayView }] = await Promise.all([
          import('./load.ts'),
          import('./replay-view.ts'),
        ])
        const recording = await loadRecording(src)
        if (signal.aborted) return
        this.replaceChildren(replayView(recording, signal).element)
      }
      this.dataset.loaded = ''
    } catch (error) {
      // A figure that cannot be loaded does not show an error, because the text beside it says the same as the figure.
      this.dataset.failed = error instanceof Error ? error.message : ''
    }
  }
}

customElements.define('lab-replay', LabReplay)
