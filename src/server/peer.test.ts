import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { expect, test } from 'vitest'
import { ownerOf } from './peer.ts'

test.each(['127.0.0.1', '::1'])('finds the user who opened a connection to %s', async (host) => {
  const server = createServer().listen(0, host)
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const visitor = connect(port, host)
  const [socket] = (await once(server, 'connection')) as [Socket]
  try {
    expect(ownerOf(socket)).toBe(process.getuid?.())
    expect(ownerOf({ ...ends(socket), remotePort: 1 })).toBeNull()
    visitor.destroy()
    await once(socket.resume(), 'close')
    expect(ownerOf(ends(socket))).toBeNull()
  } finally {
    server.close()
  }
})

test('finds another user in the kernel’s table of connections', () => {
  const table =
    '   1: 0100007F:D431 0100007F:10E1 01 00000000:00000000 00:00000000 00000000  1001        0 77 1'
  const here = { localAddress: '127.0.0.1', localPort: 4321 }
  expect(ownerOf({ ...here, remoteAddress: '127.0.0.1', remotePort: 54321 }, [table])).toBe(1001)
})

function ends({ localAddress, localPort, remoteAddress, remotePort }: Socket) {
  return {
    localAddress: localAddress ?? '127.0.0.1',
    localPort,
    remoteAddress: remoteAddress ?? '127.0.0.1',
    remotePort,
  }
}
