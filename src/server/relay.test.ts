import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { WebSocket, WebSocketServer } from 'ws'
import { encodeFrame, FRAME } from '../lab/terminal/codec.ts'
import { SERVER_LIMITS } from './limits.ts'
import { relay } from './relay.ts'

/** A browser and a lab with a relay between them. `agent` is the relay's own socket to the lab. */
async function relayed(typed?: () => void) {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
  onTestFinished(() => {
    for (const socket of server.clients) socket.terminate()
    server.close()
  })
  await once(server, 'listening')
  const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}`
  const browser = new WebSocket(url)
  const [[page]] = await Promise.all([once(server, 'connection'), once(browser, 'open')])
  const agent = new WebSocket(url)
  relay({ page: page as WebSocket, agent, ...(typed && { typed }) })
  const [lab] = (await once(server, 'connection')) as [WebSocket]
  return { browser, page: page as WebSocket, agent, lab }
}

test('only keys count as typing, not the acknowledgement of output or a new size', async () => {
  const typed = vi.fn<() => void>()
  const { browser, lab } = await relayed(typed)
  const pass = (frame: string | Uint8Array) => {
    browser.send(frame)
    return once(lab, 'message')
  }
  await pass(encodeFrame(FRAME.ack, 12))
  await pass('{"type":"resize","cols":80,"rows":24}')
  expect(typed).not.toHaveBeenCalled()
  await pass(encodeFrame(FRAME.input, 0, Buffer.from('k')))
  expect(typed).toHaveBeenCalledOnce()
})

test('a page that does not read stops the lab’s frames, and later gets them all', async () => {
  const { browser, page, agent, lab } = await relayed()
  const frame = Buffer.alloc(64 * 1024)
  // Far more than the kernel's buffers hold.
  const count = 1_000
  let received = 0
  browser.on('message', () => (received += 1))
  browser.pause()
  for (let n = 0; n < count; n += 1) lab.send(frame)
  await vi.waitUntil(() => agent.isPaused, { timeout: 20_000 })
  expect(page.bufferedAmount).toBeLessThan(2 * SERVER_LIMITS.relayBytes)
  browser.resume()
  await vi.waitFor(() => expect(received).toBe(count), { timeout: 20_000 })
}, 60_000)
