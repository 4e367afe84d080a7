import { cpus } from 'node:os'

/** For how long all cores together have been idle since the machine started. */
export const idleMsHere = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0)

/** Returns a function that reports how many cores were idle, on average, since its last call. */
export function idleCoresReader(idleMs = idleMsHere): () => number {
  const sample = () => ({ atMs: performance.now(), idleMs: idleMs() })
  let last = sample()
  return () => {
    const before = last
    last = sample()
    return (last.idleMs - before.idleMs) / (last.atMs - before.atMs)
  }
}
