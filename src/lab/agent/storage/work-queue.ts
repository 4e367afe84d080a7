/** Turns a watch into work that is repeated until it succeeds. */
import type { InformerHandlers } from '../../../lib/kube-client/index.ts'
import { STORAGE_LIMITS } from './limits.ts'

/**
 * Calls `work` with the latest version of each object. If it throws, it is called again after a back-off, until the object
 * changes or is gone. There is one call at a time, so that a hundred new objects do not delay the recorder's probes.
 */
export function workQueue<T extends { readonly metadata?: { readonly uid?: string } }>(
  work: (object: T) => Promise<void>,
  signal: AbortSignal,
): InformerHandlers<T> {
  const latest = new Map<string | undefined, T>()
  let turn = Promise.resolve()

  function enqueue(object: T, backOffMs: number): void {
    turn = turn.then(async () => {
      if (signal.aborted || latest.get(object.metadata?.uid) !== object) return
      await work(object).catch(() => {
        const nextMs = Math.min(2 * backOffMs, STORAGE_LIMITS.retryMaxMs)
        setTimeout(() => enqueue(object, nextMs), backOffMs).unref()
      })
    })
  }
  function see(object: T): void {
    latest.set(object.metadata?.uid, object)
    enqueue(object, STORAGE_LIMITS.retryMinMs)
  }

  return {
    onSync(items) {
      latest.clear()
      items.forEach(see)
    },
    onEvent({ type, object }) {
      if (type === 'DELETED') latest.delete(object.metadata?.uid)
      else see(object)
    },
  }
}
