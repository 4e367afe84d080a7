/** The map on the front page. Its menus offer faults, and each plays a recorded run of the same cluster. Loaded on demand. */
import { el, setWords } from '../elements/dom.ts'
import { errorBody } from '../../lib/errors.ts'
import { errorWords } from '../elements/error-block.ts'
import { openMenu } from '../elements/menu.ts'
import type { MapMenus } from '../map/map-stage.ts'
import { addressOf } from './address.ts'
import { type Fault, FAULTS } from './faults.ts'
import { loadRecording } from './load.ts'
import { replayView } from './replay-view.ts'

/** Real time would keep a visitor waiting for a Lease to expire. */
const SPEED = 2

export async function breakIt(stage: HTMLElement, signal: AbortSignal): Promise<void> {
  const title = el('p', { class: 'break-title', role: 'status', tabindex: '-1' })
  const view = el('div')
  let playing: AbortController | undefined

  /** Without a fault, shows the healthy cluster with which all of them begin. */
  async function show(fault: Fault | undefined) {
    playing?.abort()
    playing = new AbortController()
    const own = AbortSignal.any([signal, playing.signal])
    const recording = await loadRecording(addressOf(`break-${(fault ?? FAULTS[0]).id}`))
    if (own.aborted) return
    const { element, player, playback } = replayView(recording, own, menus)
    const hadFocus = view.contains(document.activeElement)
    view.replaceChildren(element)
    element.toggleAttribute('data-healthy', !fault)
    setWords(
      title,
      fault
        ? `Recording: ${recording.head.title}.`
        : 'Click any machine to break it. Each fault plays a recording of a real cluster.',
    )
    if (hadFocus) title.focus({ preventScroll: true })
    if (!fault) return
    player.seek((playback.story[0]?.ms ?? 0) - 1_500)
    player.setSpeed(SPEED)
    player.play()
  }

  function choose(fault: Fault) {
    history.replaceState(history.state, '', `?break=${fault.id}`)
    show(fault).catch((error: unknown) => setWords(title, errorWords(errorBody(error))))
  }

  /** A machine or a component without a recorded fault offers those of the others. */
  function offer(anchor: HTMLElement, place: string) {
    const own = FAULTS.filter(({ on }) => on === place || on.startsWith(`${place}/`))
    const near =
      own.length > 0 ? own : FAULTS.filter(({ on }) => on.split('/')[0] === place.split('/')[0])
    const items = (near.length > 0 ? near : FAULTS).map((fault) => ({
      label: fault.label,
      danger: true,
      action: () => choose(fault),
    }))
    openMenu(anchor, 'Play a recorded fault', items)
  }
  const menus: MapMenus = {
    node: (anchor, { name }) => offer(anchor, name),
    component: (anchor, node, component) => offer(anchor, `${node}/${component}`),
    pods: (anchor) => offer(anchor, 'w-1'),
  }

  const asked = new URLSearchParams(location.search).get('break')
  await show(FAULTS.find(({ id }) => id === asked))
  if (!signal.aborted) stage.replaceChildren(title, view)
}
