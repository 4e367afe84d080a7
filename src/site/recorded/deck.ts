/** Plays a recording one cue at a time, with a terminal and the lab's clock. */
import type { Recording } from '../../evidence/recording/index.ts'
import { el, setText } from '../elements/dom.ts'
import { clock } from '../replay/clock.ts'
import { Player } from '../replay/player.ts'
import { type Cue, cuesOf, speedAt } from './cues.ts'
import { RecordedTerminal } from './terminal.ts'

export class Deck {
  readonly cues: readonly Cue[]
  readonly player: Player
  readonly terminal = new RecordedTerminal()
  readonly clock = el('span', { class: 'recording-clock' })
  /** Moments at which a long wait slows down again, such as a takeover. */
  events: readonly number[] = []
  /** Whether the terminal also shows the cues before the current one. */
  #history: 'all' | 'none' = 'all'

  constructor({ head }: Recording, signal: AbortSignal) {
    const { steps = [], from = 0, to = from } = head
    this.cues = cuesOf(steps, to)
    const start = (this.cues[0]?.from ?? from) - 1
    this.player = new Player(start, to, signal)
    this.player.listen(() => this.#follow())
    this.#follow()
  }

  /** The position of the current cue; -1 before the first. */
  get at(): number {
    return this.cues.findLastIndex(({ from }) => from <= this.player.ms)
  }

  set history(history: 'all' | 'none') {
    this.#history = history
    this.#follow()
  }

  play(at: number) {
    const cue = this.cues[at]
    if (!cue) return
    this.player.seek(cue.from)
    this.player.play(cue.to)
  }

  /** Shows the end of a cue at once. */
  skipTo(at: number) {
    this.player.pause()
    this.player.seek(this.cues[at]?.to ?? this.player.from)
  }

  #follow() {
    const { at, player } = this
    const cue = this.cues[at]
    const speed = cue && player.playing ? speedAt(player.ms, cue, this.events) : 1
    // The player tells its listeners of a new speed, so this method is called again.
    if (speed !== player.speed) return player.setSpeed(speed)
    const shown = this.cues.slice(this.#history === 'all' ? 0 : Math.max(0, at), at + 1)
    this.terminal.show(
      shown.flatMap(({ steps }) => steps),
      player.ms,
    )
    const pace = speed > 1 ? ` · ${speed}× speed` : ''
    setText(this.clock, `${clock(player.ms - player.from)} real time${pace}`)
  }
}
