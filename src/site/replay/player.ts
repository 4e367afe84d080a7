/** The clock of a recording: its position, whether it is playing, and its speed. */

/** Playback speeds, as multiples of real time. */
export const SPEEDS = [0.5, 1, 2, 4, 8] as const

/**
 * Playback advances by at most this time in one frame. Even on a busy machine, a frame is shorter than that. So after
 * the page was hidden for a while, playback continues where it was.
 */
const LONGEST_FRAME_MS = 250

export class Player {
  readonly from: number
  readonly to: number
  #ms: number
  #until: number
  #speed = 1
  #playing = false
  #frame = 0
  #last = 0
  readonly #listeners = new Set<() => void>()

  /** `from` and `to` are times in ms of the run. Playback begins at `from`. */
  constructor(from: number, to: number, signal: AbortSignal) {
    this.from = from
    this.to = to
    this.#ms = from
    this.#until = to
    signal.addEventListener('abort', () => this.pause())
  }

  get ms() {
    return this.#ms
  }
  get speed() {
    return this.#speed
  }
  get playing() {
    return this.#playing
  }
  /** The current speed; 0 while the playback is paused. */
  get rate() {
    return this.#playing ? this.#speed : 0
  }

  /** Calls `listener` when the position, the speed or the state changes: many times a second during playback. */
  listen(listener: () => void) {
    this.#listeners.add(listener)
  }

  /** Continues from the current position up to `until`, or starts again if the recording has ended. */
  play(until = this.to) {
    this.#until = until
    if (this.#playing) return
    if (this.#ms >= this.to) this.#ms = this.from
    this.#playing = true
    this.#last = performance.now()
    this.#frame = requestAnimationFrame((now) => this.#tick(now))
    this.#tell()
  }

  pause() {
    if (!this.#playing) return
    this.#playing = false
    cancelAnimationFrame(this.#frame)
    this.#tell()
  }

  toggle() {
    if (this.#playing) this.pause()
    else this.play()
  }

  seek(ms: number) {
    this.#ms = Math.min(Math.max(ms, this.from), this.to)
    this.#tell()
  }

  setSpeed(speed: number) {
    this.#speed = speed
    this.#tell()
  }

  #tick(now: number) {
    const passed = Math.min(Math.max(0, now - this.#last), LONGEST_FRAME_MS)
    // A jump may have passed the place at which to stop.
    this.#ms = Math.max(this.#ms, Math.min(this.#ms + passed * this.#speed, this.#until))
    this.#last = now
    if (this.#ms >= this.#until) return this.pause()
    this.#tell()
    this.#frame = requestAnimationFrame((next) => this.#tick(next))
  }

  #tell() {
    for (const listener of this.#listeners) listener()
  }
}
