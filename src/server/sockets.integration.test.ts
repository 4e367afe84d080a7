/** What ends when somebody loses the right to see something. The sockets are real ones. */
import { EventEmitter, once } from 'node:events'
import type { ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { WebSocket, WebSocketServer } from 'ws'
import { SERVER_LIMITS } from './limits.ts'
import { createSockets } from './sockets.ts'

const HELPER = { session: 's-1', person: 'helper' }

/** Returns both ends of a new connection. */
async function connection(): Promise<{ readonly page: WebSocket; readonly client: WebSocket }> {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
  onTestFinished(() => server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const client = new WebSocket(`ws://127.0.0.1:${port}`)
  onTestFinished(() => client.terminate())
  const isOpen = once(client, 'open')
  const [page] = (await once(server, 'connection')) as [WebSocket]
  await isOpen
  for (const end of [page, client]) end.on('error', () => undefined)
  return { page, client }
}

const responseOf = () => new EventEmitter() as unknown as ServerResponse

test('a watcher who ignores the end of the watching cannot type any more', async () => {
  const { page, client } = await connection()
  const sockets = createSockets(() => undefined)
  sockets.add(page, { ...HELPER, isAllowed: () => false, kind: 'terminal' })
  const typed: string[] = []
  page.on('message', (frame: Buffer) => typed.push(frame.toString()))
  client.send('before')
  await vi.waitFor(() => expect(typed).toEqual(['before']))
  // This client does not read that its socket was closed.
  client.pause()
  const end = once(page, 'close')
  sockets.endLost()
  client.send('after')
  await end
  expect(typed).toEqual(['before'])
})

test('the end of the watching ends everything about this learner, and nothing else', async () => {
  const [ann, ben] = [await connection(), await connection()]
  const sockets = createSockets(() => undefined)
  const [lost, kept] = [{ isAllowed: () => false }, { isAllowed: () => true }]
  sockets.add(ann.page, { ...HELPER, ...lost, kind: 'events' })
  sockets.add(ben.page, { ...HELPER, ...kept, kind: 'events' })
  const [ofAnn, ofBen, own] = [lost, kept, {}].map((right) =>
    sockets.follow(responseOf(), { ...HELPER, ...right }),
  )
  const end = once(ann.client, 'close')
  sockets.endLost()
  expect((await end)[0]).toBe(4403)
  expect([ofAnn, ofBen, own].map((signal) => signal?.aborted)).toEqual([true, false, false])
  expect(ben.page.readyState).toBe(ben.page.OPEN)
  sockets.endSession('s-1')
  expect([ofBen, own].map((signal) => signal?.aborted)).toEqual([true, true])
})

test('long requests count as sockets until they are closed', () => {
  const sockets = createSockets(() => undefined)
  const responses = Array.from({ length: SERVER_LIMITS.socketsPerSession }, responseOf)
  for (const response of responses) sockets.follow(response, HELPER)
  expect(() => sockets.follow(responseOf(), HELPER)).toThrow(
    expect.objectContaining({ code: 'too-many-sockets' }),
  )
  responses[0]?.emit('close')
  sockets.checkRoom(HELPER)
})
