/** What the pane shows instead of a lab: the recording of the page's lesson. Loaded on demand. */
import style from '../styles/recording.css?inline'
import { errorBody } from '../../lib/errors.ts'
import type { Investigation } from '../../wire/investigation.ts'
import { adoptStyles } from '../elements/adopt-styles.ts'
import { el } from '../elements/dom.ts'
import { errorBlock } from '../elements/error-block.ts'
import { pageFacts } from '../lab-state/page.ts'
import { fetchRecorded, loadRecording } from '../replay/load.ts'
import { lessonView } from './lesson-view.ts'
import { recordingBanner } from './live-lab.ts'

adoptStyles(style)

class LabRecording extends HTMLElement {
  #abort: AbortController | undefined

  connectedCallback() {
    this.#abort = new AbortController()
    this.replaceChildren(recordingBanner(this.#abort.signal))
    void this.#load(this.#abort.signal)
  }

  disconnectedCallback() {
    // The stage removes this element while the store tells its listeners, and the views write to the store as they end.
    const abort = this.#abort
    queueMicrotask(() => abort?.abort())
  }

  /** Empty on purpose: the recording keeps playing when the router moves the dock. */
  connectedMoveCallback() {}

  async #load(signal: AbortSignal) {
    const view = await viewOf(pageFacts().recording ?? '', signal).catch((error: unknown) =>
      el('div', { class: 'error-box', role: 'alert' }, errorBlock(errorBody(error))),
    )
    if (view && !signal.aborted) this.append(view)
  }
}

async function viewOf(address: string, signal: AbortSignal): Promise<HTMLElement | null> {
  if (!address.endsWith('.json')) {
    const recording = await loadRecording(address)
    return signal.aborted ? null : lessonView(recording, signal)
  }
  const [file, { investigationView }] = await Promise.all([
    fetchRecorded(address),
    import('./investigation-view.ts'),
  ])
  const load = (part: string) => loadRecording(address.replace(/json$/, `${part}.jsonl.gz`))
  return investigationView((await file.json()) as Investigation, load, signal)
}

customElements.define('lab-recording', LabRecording)
