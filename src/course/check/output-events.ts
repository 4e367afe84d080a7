/** Turns what a shell has sent, and when, into the output events of a recording. Pure. */
import type { OutputEvent } from '../../evidence/recording/index.ts'
import { OUTPUT_EVENT_MS } from './limits.ts'
import { shellState } from './prompt-marks.ts'

/** `ms` after the commands were typed, the raw output had this length. */
export interface Arrival {
  readonly ms: number
  readonly length: number
}

/**
 * The events only ever add text, so a page needs no terminal emulator. A line that was overwritten, such as a progress
 * meter, appears when it has its final text.
 */
export function outputEvents(
  raw: string,
  arrivals: readonly Arrival[],
  node: string,
): OutputEvent[] {
  const whole = shellState(raw, node).output
  const slot = (arrival?: Arrival): number => Math.floor((arrival?.ms ?? -1) / OUTPUT_EVENT_MS)
  const events: OutputEvent[] = []
  let shown = 0
  for (const [i, arrival] of arrivals.entries()) {
    if (slot(arrival) === slot(arrivals[i + 1])) continue
    const sofar = shellState(raw.slice(0, arrival.length), node).output
    let end = shown
    while (end < whole.length && sofar[end] === whole[end]) end++
    if (end > shown) events.push([Math.round(arrival.ms / 10) / 100, 'o', whole.slice(shown, end)])
    shown = end
  }
  return events
}
