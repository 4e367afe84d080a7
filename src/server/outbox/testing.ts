/** For tests: an outbox with a clock that the test sets, and a receiver on loopback. */
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { onTestFinished } from 'vitest'
import { MINUTE_MS } from '../../lib/time.ts'
import { createStore } from '../store/database.ts'
import { createProgressBook } from '../store/progress.ts'
import { createOutbox } from './index.ts'

export function databaseFile(): string {
  const folder = mkdtempSync(join(tmpdir(), 'halab-outbox-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return join(folder, 'halab.sqlite')
}

export function openOutbox(file = databaseFile(), clock = { ms: Date.UTC(2026, 1, 1, 10) }) {
  const store = createStore(file)
  const now = () => clock.ms
  const warnings: string[] = []
  const outbox = createOutbox({ store, now, warn: (_error, what) => void warnings.push(what) })
  const close = async () => {
    await outbox[Symbol.asyncDispose]()
    store[Symbol.dispose]()
  }
  onTestFinished(close)
  return {
    file,
    clock,
    now,
    store,
    outbox,
    warnings,
    close,
    progressOf: (person: string) =>
      createProgressBook(store, person, () => new Date(now()), outbox.record),
    /** Lets time pass, and sends what is due after each minute. */
    pass: async (minutes: number) => {
      for (let n = 0; n < minutes; n += 1) {
        clock.ms += MINUTE_MS
        await outbox.deliver()
      }
    },
  }
}

export interface Received {
  readonly method: string
  readonly path: string
  readonly headers: IncomingHttpHeaders
  readonly body: string
}

/** Starts an HTTP server that keeps every request. By default, it answers 200. */
export async function startReceiver(
  answer: (response: ServerResponse, request: Received) => unknown = (response) => response.end(),
) {
  const received: Received[] = []
  const server = createServer((request, response) => {
    const { method = '', url: path = '', headers } = request
    text(request)
      .then((body) => {
        received.push({ method, path, headers, body })
        return answer(response, { method, path, headers, body })
      })
      .catch(() => response.destroy())
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => {
    server.close()
    server.closeAllConnections()
  })
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, received }
}
