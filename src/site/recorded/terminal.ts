/** The terminal of a recording. It is plain text, so it needs no emulator, and a screen reader can read it. */
import type { RecordedStep } from '../../evidence/recording/index.ts'
import { el, setText } from '../elements/dom.ts'
import { beginOf, isWait, outputAt } from './cues.ts'
import { liveLabWords } from './live-lab.ts'

export class RecordedTerminal {
  readonly #screen = el('div', {
    class: 'recording-screen',
    role: 'region',
    'aria-label': 'Recorded terminal',
    tabindex: '0',
    translate: 'no',
  })
  readonly #refusal = el('p', { class: 'recording-refusal', role: 'status' })
  readonly element = el('div', { class: 'recording-terminal' }, this.#screen, this.#refusal)
  readonly #entries = new Map<RecordedStep, { entry: HTMLElement; output: HTMLElement }>()

  constructor() {
    this.#screen.addEventListener('keydown', (event) => {
      const isTyping =
        (event.key.length === 1 || event.key === 'Enter') && !event.ctrlKey && !event.metaKey
      if (!isTyping) return
      event.preventDefault()
      this.#refusal.replaceChildren(
        'This is a recording, so you can’t type here. ',
        ...liveLabWords(),
      )
    })
  }

  /** Shows those of the steps that have begun by `ms`. */
  show(steps: readonly RecordedStep[], ms: number) {
    const screen = this.#screen
    const before = [screen.children.length, screen.lastElementChild, screen.textContent.length]
    const entries = steps
      .filter((step) => beginOf(step) <= ms && !isWait(step))
      .map((step) => {
        const parts = this.#entries.get(step) ?? partsOf(step)
        this.#entries.set(step, parts)
        setText(parts.output, outputAt(step, ms))
        return parts.entry
      })
    const hasOthers = entries.length !== before[0] || (entries.at(-1) ?? null) !== before[1]
    if (hasOthers) screen.replaceChildren(...entries)
    if (hasOthers) this.#refusal.replaceChildren()
    if (hasOthers || screen.textContent.length !== before[2]) screen.scrollTop = screen.scrollHeight
  }
}

function partsOf({ node, commands, unshown, repeated }: RecordedStep) {
  const remark = (words: string) => el('p', { class: 'recording-remark' }, `# ${words}`)
  const output = el('pre', { class: 'recording-output' })
  const entry = el(
    'div',
    { 'data-unshown': unshown },
    unshown && remark('The lesson leaves this step to you. One way to do it:'),
    el('pre', { class: 'recording-command' }, el('b', {}, `${node}$ `), commands),
    repeated && remark(`This was run ${repeated.runs} times, until it printed:`),
    output,
  )
  return { entry, output }
}
