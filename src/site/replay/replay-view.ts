/** A recording on the page: its map, its timeline and its controls. Loaded on demand. */
import rows from '../styles/component-row.css?inline'
import map from '../styles/map.css?inline'
import menu from '../styles/menu.css?inline'
import nodes from '../styles/node-card.css?inline'
import platform from '../styles/platform.css?inline'
import replay from '../styles/replay.css?inline'
import type { Recording } from '../../evidence/recording/index.ts'
import { adoptStyles } from '../elements/adopt-styles.ts'
import { button, el } from '../elements/dom.ts'
import { ClusterMap } from '../map/cluster-map.ts'
import type { MapMenus } from '../map/map-stage.ts'
import { clock } from './clock.ts'
import { replayControls } from './controls.ts'
import { type Playback, playbackOf } from './playback.ts'
import { Player } from './player.ts'
import { replayTimeline } from './replay-timeline.ts'

for (const sheet of [map, nodes, rows, platform, menu, replay]) adoptStyles(sheet)

interface ReplayView {
  readonly element: HTMLElement
  readonly player: Player
  readonly playback: Playback
}

/**
 * Creates the view of a recording. The playback stops when `signal` aborts. Throws HalabError `bad-recording` if no map
 * can be made from the recording.
 */
export function replayView(
  recording: Recording,
  signal: AbortSignal,
  menus?: MapMenus,
): ReplayView {
  const playback = playbackOf(recording)
  const player = new Player(playback.from, playback.to, signal)
  const element = el(
    'div',
    { class: 'replay' },
    replayMap(playback, player, signal, menus),
    replayTimeline(playback, player),
    replayControls(player),
    story(playback, player),
  )
  return { element, player, playback }
}

/** The map at the player's position. */
export function replayMap(
  playback: Playback,
  player: Player,
  signal: AbortSignal,
  menus?: MapMenus,
): HTMLElement {
  const map = new ClusterMap({ now: () => player.ms, rate: () => player.rate, menus })
  signal.addEventListener('abort', () => map[Symbol.dispose]())
  map.show(playback.mapAt(player.ms))
  let rate = player.rate
  let ms = player.ms
  player.listen(() => {
    map.show(playback.mapAt(player.ms))
    // During playback, the lease rings drain by themselves. They are updated only after a jump or a change of speed.
    if (player.rate !== rate || Math.abs(player.ms - ms) > JUMP_MS) map.turn()
    rate = player.rate
    ms = player.ms
  })
  return el('div', { class: 'replay-map' }, map.element)
}

/**
 * A change of the position by more than this is a jump. During playback, one frame changes the position by less, at any
 * speed.
 */
const JUMP_MS = 800

/** The events as a list, for readers who do not want to wait and for screen readers. */
function story({ story: told, from }: Playback, player: Player): HTMLElement {
  const entries = told.map(({ ms, words }) =>
    el(
      'li',
      {},
      button(clock(ms - from), 'link-button', () => player.seek(ms)),
      ` ${words}`,
    ),
  )
  return el(
    'details',
    { class: 'replay-story' },
    el('summary', {}, 'What happens, in words'),
    el('ol', {}, ...entries),
  )
}
