/** Says that a test is running, in which the learner may only watch, and offers to give it up. */
import { button, el, setText } from '../elements/dom.ts'
import { ownRunPath } from '../lab-state/actions.ts'
import { post } from '../lab-state/api.ts'
import { attempt } from '../lab-state/attempt.ts'
import { subscribe } from '../lab-state/store.ts'

const ASLEEP = 'A test is running, and you are asleep. Any command that changes something ends it.'

export function testBar(signal: AbortSignal): HTMLElement {
  const words = el('span', { role: 'status' })
  const giveUp = button('Give up', 'btn', () => void attempt(() => post(`${ownRunPath()}/stop`)))
  const bar = el('div', { class: 'test-bar', tabindex: '-1' }, words, giveUp)
  subscribe(({ run, isGuest }) => {
    const isRunning = run?.testing === true
    if (!isRunning && document.activeElement === giveUp) bar.focus()
    bar.toggleAttribute('data-running', isRunning)
    setText(words, isRunning ? ASLEEP : '')
    giveUp.hidden = !isRunning || isGuest
  }, signal)
  return bar
}
