/**
 * `docker exec -t` reads its terminal's size when it starts, and listens for changes only once the command runs. A page
 * sends its size in between, so the shell would keep the first size and wrap its lines at the wrong column.
 */
import type { Pty } from '../types.ts'
import { LIMITS } from './limits.ts'

/** Calls `askForSize` when the command has begun to print, and once more in case that was still too early. */
export function repeatSize(pty: Pty, askForSize: () => void): Pty {
  const ask = () => pty.alive?.() !== false && askForSize()
  let hasPrinted = false
  return {
    ...pty,
    onData(listener) {
      pty.onData((chunk) => {
        if (!hasPrinted) {
          ask()
          setTimeout(ask, LIMITS.sizeAgainMs).unref()
        }
        hasPrinted = true
        listener(chunk)
      })
    },
  }
}
