// @ts-check
/** Delays the writes of one machine, as a network may, and delivers them at the worst moment: just before those of another. */
import { DELAYED_MAX } from './limits.mjs'

export function createDelay() {
  /** @type {{ from?: string, onCaught: () => void, writes: (() => void)[] } | undefined} */
  let delay

  function end() {
    const writes = delay?.writes ?? []
    delay = undefined
    for (const deliver of writes) deliver()
  }

  return {
    /**
     * Delays the next write, and all later ones from the same address.
     * @param {() => void} onCaught Called when that write has come.
     */
    begin(onCaught) {
      end()
      delay = { onCaught, writes: [] }
    },
    end,
    /**
     * @param {string} from
     * @param {() => void} deliver
     */
    pass(from, deliver) {
      if (delay && (delay.from ??= from) !== from) end()
      if (!delay) return deliver()
      if (delay.writes.length === 0) delay.onCaught()
      if (delay.writes.length < DELAYED_MAX) delay.writes.push(deliver)
    },
  }
}
