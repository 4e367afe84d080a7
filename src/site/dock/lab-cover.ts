/** Hides parts of the page while the lab wants the learner to find out by themselves what has happened. */
import { el, setWords } from '../elements/dom.ts'
import { subscribe } from '../lab-state/store.ts'

/** Creates the notice that is shown instead of `parts` while the lab is covered. */
export function labCover(parts: readonly HTMLElement[], signal: AbortSignal): HTMLElement {
  const notice = el('p', { class: 'live-cover', role: 'status' })
  subscribe(({ run }) => {
    const sentence = run?.covered ?? ''
    setWords(notice, sentence)
    for (const part of parts) part.inert = sentence !== ''
  }, signal)
  return notice
}
