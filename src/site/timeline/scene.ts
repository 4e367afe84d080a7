import type { Timeline } from './timeline.ts'
import type { Theme } from './shapes.ts'
import type { View } from './view.ts'

export interface Scene {
  readonly timeline: Timeline
  readonly view: View
  readonly width: number
  readonly height: number
  readonly theme: Theme
  /** Position of the time cursor in ms. */
  readonly cursor: number | null
  readonly measured: Measured | null
  /** The playback position in a recording. Everything after this position is drawn faintly. */
  readonly playhead: number | null
  /** Set where the future would give a prediction away. */
  readonly hidesFuture?: boolean
  /** Times of the evidence for a verdict, which are highlighted. */
  readonly lit: readonly number[]
}

export interface Measured {
  readonly from: number
  readonly to: number
  /** The reader's prediction of this time. Absent if there is no prediction. */
  readonly predicted?: string
}
