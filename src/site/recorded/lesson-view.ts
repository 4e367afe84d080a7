/** The recording of a lesson in the pane. The lesson's own buttons drive it, and its task cards follow. */
import type { Recording } from '../../evidence/recording/index.ts'
import { button, el, setAttributes, setText } from '../elements/dom.ts'
import { subscribe, update } from '../lab-state/store.ts'
import { clusterView } from './cluster-view.ts'
import type { Cue } from './cues.ts'
import { Deck } from './deck.ts'
import { recordingBanner } from './live-lab.ts'

/** Where the page shows either the lesson or the pane. */
const SMALL = matchMedia('(max-width: 56.249rem)')

export function lessonView(recording: Recording, signal: AbortSignal): HTMLElement {
  const deck = new Deck(recording, signal)
  const { map, timeline, verdictsAt } = clusterView(recording, deck, signal)
  const anchors = deck.cues.map(anchorOf)
  const controls = controlsOf(deck, (at) => show(at, 'scroll'))
  const pane = el('div', { class: 'recording-view' })
  const label = recordingBanner(signal)
  const beside = el('div', { class: 'recording-beside not-content' })

  /** On a small screen, output and map move to the block. The page must not jump when they leave an earlier one. */
  function place(anchor: HTMLElement | undefined) {
    const [focused, top = 0] = [document.activeElement, anchor?.getBoundingClientRect().top]
    const parts = [deck.terminal.element, controls]
    deck.history = SMALL.matches && anchor ? 'none' : 'all'
    if (SMALL.matches && anchor) {
      // The reader may have pressed a button in the pane, which hides the lesson.
      document.querySelector<HTMLElement>('.dock-switch [data-view=lesson]')?.click()
      beside.replaceChildren(label, ...parts, map)
      anchor.after(beside)
      scrollBy(0, anchor.getBoundingClientRect().top - top)
    } else if (map.parentNode !== pane) {
      beside.remove()
      pane.prepend(map)
      pane.append(...parts)
    }
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true })
  }

  function show(at: number, how: 'stay' | 'scroll') {
    const anchor = anchors[at]
    anchor?.closest('details')?.setAttribute('open', '')
    place(anchor)
    // At the top, the block stays in place when a short recording above it loads and grows.
    if (how === 'scroll') anchor?.scrollIntoView({ block: 'start' })
    else if (beside.isConnected) deck.terminal.element.scrollIntoView({ block: 'nearest' })
    const { block } = deck.cues[at] ?? {}
    if (block !== undefined) history.replaceState(history.state, '', `#block-${block + 1}`)
  }

  function play(at: number) {
    show(at, 'stay')
    deck.play(at)
  }

  function followAddress() {
    const at = deck.cues.findIndex(({ block = NaN }) => location.hash === `#block-${block + 1}`)
    if (at < 0) return
    show(at, 'scroll')
    deck.skipTo(at)
  }

  const offers = deck.cues.flatMap(({ task }, at) => {
    if (task === undefined) return []
    const offer = button('Play the recorded solution', 'btn recording-offer', () => play(at))
    anchors[at]?.querySelector('.task')?.append(offer)
    return offer
  })
  let verdicts = verdictsAt(deck.player.ms)
  deck.player.listen(() => {
    anchors.forEach((anchor, at) => anchor?.toggleAttribute('data-playing', at === deck.at))
    const now = verdictsAt(deck.player.ms)
    if (now !== verdicts && !signal.aborted) update({ recorded: (verdicts = now) })
  })
  signal.addEventListener('abort', () => {
    for (const each of [beside, ...offers]) each.remove()
    for (const anchor of anchors) anchor?.removeAttribute('data-playing')
    update({ recorded: null })
  })
  pane.append(timeline)
  place(undefined)
  SMALL.addEventListener('change', () => place(anchors[deck.at]), { signal })
  addEventListener('hashchange', followAddress, { signal })
  update({ recorded: verdicts })
  followAddress()
  subscribe(({ askedBlock }) => {
    if (askedBlock === null) return
    update({ askedBlock: null })
    play(deck.cues.findIndex(({ block }) => block === askedBlock))
  }, signal)
  return pane
}

function anchorOf({ block, task = '' }: Cue): HTMLElement | undefined {
  const selector = block === undefined ? `lab-task[data-task="${CSS.escape(task)}"]` : '.run-block'
  return document.querySelectorAll<HTMLElement>(`main ${selector}`)[block ?? 0]
}

function controlsOf(deck: Deck, show: (at: number) => void): HTMLElement {
  const { player, cues } = deck
  const back = button('Back', 'btn', () => {
    deck.skipTo(deck.at - 1)
    show(deck.at)
  })
  const next = button('', 'btn primary', () => {
    if (player.playing) return deck.skipTo(deck.at)
    const at = (deck.at + 1) % cues.length
    show(at)
    deck.play(at)
  })
  const place = el('span', { role: 'status' })
  const render = () => {
    const { at } = deck
    const onward =
      at < 0 ? 'Play the first step' : at + 1 < cues.length ? 'Next step' : 'Start again'
    setText(next, player.playing ? 'Skip the wait' : onward)
    // A disabled button would lose the focus.
    setAttributes(back, { 'aria-disabled': String(at < 0) })
    setText(
      place,
      at < 0
        ? `${cues.length} steps`
        : `Step ${at + 1} of ${cues.length}${player.playing ? '…' : ' done'}`,
    )
  }
  player.listen(render)
  render()
  return el('div', { class: 'recording-controls' }, next, back, place, deck.clock)
}
