/** The controls of a recording: play button, slider, time and speed. */
import { button, el, setAttributes, setText, svg } from '../elements/dom.ts'
import { clock } from './clock.ts'
import { type Player, SPEEDS } from './player.ts'

/** The slider's smallest step. */
const STEP_MS = 100
const PLAY = 'M3 1.5v11l9-5.5z'
const PAUSE = 'M2.5 1.5h3v11h-3zM8.5 1.5h3v11h-3z'

export function replayControls(player: Player): HTMLElement {
  const play = button('', 'replay-play', () => player.toggle())
  const sign = svg('path', { d: PLAY })
  play.append(svg('svg', { viewBox: '0 0 14 14', 'aria-hidden': 'true' }, sign))
  const slider = el('input', {
    type: 'range',
    min: '0',
    max: String(player.to - player.from),
    step: String(STEP_MS),
    'aria-label': 'Time in the recording',
  })
  slider.addEventListener('input', () => player.seek(player.from + slider.valueAsNumber))
  const time = el('span', { class: 'replay-time' })
  const speed = el('select', { 'aria-label': 'Speed' })
  speed.append(
    ...SPEEDS.map((each) =>
      el('option', { value: String(each), selected: each === player.speed }, `${each}×`),
    ),
  )
  speed.addEventListener('change', () => player.setSpeed(Number(speed.value)))

  const length = clock(player.to - player.from)
  const show = () => {
    const at = player.ms - player.from
    const words = `${clock(at)} / ${length}`
    setAttributes(sign, { d: player.playing ? PAUSE : PLAY })
    setAttributes(play, { 'aria-label': player.playing ? 'Pause' : 'Play' })
    slider.valueAsNumber = at
    speed.value = String(player.speed)
    setAttributes(slider, { 'aria-valuetext': `${clock(at)} of ${length}` })
    slider.style.setProperty('--done', `${(at / (player.to - player.from)) * 100}%`)
    setText(time, words)
  }
  player.listen(show)
  show()
  return el('div', { class: 'replay-controls' }, play, slider, time, speed)
}
