import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import net from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createRelays, type Relays } from './relays.ts'

/**
 * Number of relays in a test. It is higher than ten, because Node.js warns of a leak if an event has more than ten
 * listeners.
 */
const MANY = 15
let folder: string
let relays: Relays
let server: net.Server
let port: number

const NSENTER = `#!/bin/sh
while [ "$1" != -- ]; do shift; done
shift
exec "$@"
`

/** The relays use this machine's own network, which needs no privileges. The server that they lead to says hello. */
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'halab-relays-'))
  await writeFile(join(folder, 'nsenter'), NSENTER, { mode: 0o755 })
  vi.stubEnv('PATH', `${folder}:${process.env['PATH']}`)
  relays = createRelays(process.pid, folder)
  server = net.createServer((socket) => socket.end('hello')).listen(0, '127.0.0.1')
  await once(server, 'listening')
  port = (server.address() as net.AddressInfo).port
})
afterEach(async () => {
  await relays.end()
  vi.unstubAllEnvs()
  server.close()
  await rm(folder, { recursive: true, force: true })
})

async function heard(at: string | net.NetConnectOpts): Promise<string> {
  const socket = net.connect(typeof at === 'string' ? { path: at } : at)
  const [chunk] = (await once(socket, 'data')) as [Buffer]
  socket.destroy()
  return chunk.toString()
}

test('a relay ends with its host, and a new host at the same address gets a new relay', async () => {
  const path = await relays.to({ host: '127.0.0.1', port })
  const other = await relays.to({ host: 'localhost', port })
  expect(await heard(path)).toBe('hello')
  relays.forget('127.0.0.1')
  await vi.waitFor(() => expect(existsSync(path)).toBe(false))
  expect(await heard(other)).toBe('hello')
  expect(await heard(await relays.to({ host: '127.0.0.1', port }))).toBe('hello')
})

test('a port is closed when its signal aborts, and can be opened again', async () => {
  const path = await relays.to({ host: '127.0.0.1', port })
  const free = net.createServer().listen(0, '127.0.0.1')
  await once(free, 'listening')
  const at = { host: '127.0.0.1', port: (free.address() as net.AddressInfo).port }
  await once(free.close(), 'close')
  for (const open of [new AbortController(), new AbortController()]) {
    await relays.from(at.port, path, { host: at.host, signal: open.signal })
    expect(await vi.waitFor(() => heard(at), 10_000)).toBe('hello')
    open.abort()
    await vi.waitFor(() => expect(heard(at)).rejects.toThrow('ECONNREFUSED'), 10_000)
  }
})

test('Node.js does not warn about listeners if a node has many relays', async () => {
  const warned = vi.spyOn(process, 'emitWarning')
  const path = join(folder, 'agent.sock')
  for (let i = 0; i < MANY; i += 1) await relays.from(0, path, { host: '127.0.0.1' })
  const hosts = Array.from({ length: MANY }, (_, i) => `127.0.0.${i + 1}`)
  await Promise.all(hosts.map((host) => relays.to({ host, port })))
  expect(warned).not.toHaveBeenCalled()
})

test('an invalid address is never passed to a shell', async () => {
  const trace = join(folder, 'trace')
  for (const host of [`x\na=1;touch\${IFS}${trace};b\n`, 'x,fork', '../x', '']) {
    await expect(relays.to({ host, port })).rejects.toThrow(/is not a valid address/)
  }
  await expect(relays.to({ host: '127.0.0.1', port: NaN })).rejects.toThrow(
    /is not a valid address/,
  )
  expect(await heard(await relays.to({ host: '127.0.0.1', port }))).toBe('hello')
  expect(existsSync(trace)).toBe(false)
})
