/**
 * Finds the user whose program is at the other end of a local connection. A browser sends its cookies to every port of
 * an address, even to the server of another user, who can then copy them. Such a copy must not be valid here, so the
 * server has to know which user connects.
 */
import { readFileSync } from 'node:fs'
import type { Socket } from 'node:net'
import { release } from 'node:os'

/** Addresses as the kernel's tables write them. A program may use an IPv6 socket for IPv4. */
const LOOPBACK: Readonly<Record<string, readonly string[]>> = {
  '127.0.0.1': ['0100007F', '0000000000000000FFFF00000100007F'],
  '::1': ['00000000000000000000000001000000'],
}
const ESTABLISHED = '01'

type Ends = Pick<Socket, 'localAddress' | 'localPort' | 'remoteAddress' | 'remotePort'>

/**
 * The uid of the user who opened the connection; null if it is already closed or comes from another machine;
 * undefined if this system does not report it. Source: Linux, Documentation/networking/proc_net_tcp.rst.
 */
export function ownerOf(
  socket: Ends,
  tables: Iterable<string | undefined> = readTables(),
): number | null | undefined {
  const { localAddress = '', localPort = 0, remoteAddress = '', remotePort = 0 } = socket
  const end = (address: string, port: number) =>
    (LOOPBACK[address] ?? []).map((each) => `${each}:${hex(port)}`)
  const [theirs, ours] = [end(remoteAddress, remotePort), end(localAddress, localPort)]
  if (theirs.length === 0) return null
  for (const table of tables) {
    if (table === undefined) return undefined
    for (const line of table.split('\n')) {
      const [, local = '', remote = '', state, , , , uid] = line.trim().split(/\s+/)
      if (state === ESTABLISHED && theirs.includes(local) && ours.includes(remote))
        return Number(uid)
    }
  }
  return null
}

const hex = (port: number) => port.toString(16).toUpperCase().padStart(4, '0')

/** Reads each table only when it is needed: the kernel takes tens of milliseconds for one, even if it is empty. */
function* readTables(): Generator<string | undefined> {
  for (const file of ['/proc/net/tcp', '/proc/net/tcp6']) {
    try {
      yield readFileSync(file, 'utf8')
    } catch {
      yield undefined
    }
  }
}

/**
 * Whether the kernel's tables contain the browser's connections. Under WSL they do not, because the browser runs on
 * Windows.
 */
const KNOWS = process.getuid !== undefined && !/microsoft/i.test(release())
/**
 * Whether to refuse connections of other users. If root serves the course they are accepted, because root may let other
 * users in.
 */
const ASKS = KNOWS && process.getuid?.() !== 0

/**
 * Returns a function that accepts only connections of the learner and of root. `refused` is called for the first
 * connection of another user.
 */
export function ownPeers(refused: () => void): (socket: Ends) => boolean {
  let isTold = false
  return (socket) => {
    const owner = ASKS ? ownerOf(socket) : undefined
    if (owner === undefined || owner === 0 || owner === process.getuid?.()) return true
    if (!isTold) refused()
    isTold = true
    return false
  }
}

const guests = new WeakMap<object, string>()

/**
 * The uid of the user who connects to a course that root serves. Empty if only one user can connect, or if this system
 * does not report it. A session is valid only for the user who opened it. Another user may have a copy of its cookie,
 * for example because a server of this other user had the same port for a while.
 */
export function peerUid(socket: Ends): string {
  if (!KNOWS || ASKS) return ''
  const known = guests.get(socket) ?? String(ownerOf(socket) ?? '')
  guests.set(socket, known)
  return known
}
