import { FIRST_WORDS_BYTES, FIRST_WORDS_MS } from '../common/limits.ts'
import type { LogStream } from './log-line.ts'

export type OutputListener = (stream: LogStream, chunk: Buffer) => void

/** Passes a container's output to listeners as it is written. */
export interface OutputListeners {
  readonly tell: OutputListener
  /** Returns a function that removes the listener. */
  listen(listener: OutputListener): () => void
}

/**
 * Creates the listeners. Early output is buffered for the first client, because a short program prints before
 * `kubectl run` can attach. `kept` says for how long: a container with an input waits for its client.
 */
export function outputListeners(kept: 'until-attached' | 'briefly'): OutputListeners {
  const listeners = new Set<OutputListener>()
  let early: Parameters<OutputListener>[] | null = []
  if (kept === 'briefly') setTimeout(() => (early = null), FIRST_WORDS_MS).unref()
  let bytes = 0
  return {
    tell(stream, chunk) {
      bytes += chunk.length
      if (bytes <= FIRST_WORDS_BYTES) early?.push([stream, chunk])
      for (const listener of listeners) listener(stream, chunk)
    },
    listen(listener) {
      for (const said of early ?? []) listener(...said)
      early = null
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
}
