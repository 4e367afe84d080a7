/** An HTTP server that takes connections with and without TLS on the same port. */
import { Server, type RequestListener } from 'node:http'
import type { Socket } from 'node:net'
import { createServer } from 'node:tls'
import type { Certificate } from './certificate.ts'
import { LAN_LIMITS } from './limits.ts'

/** The first byte of every TLS connection: RFC 8446, section 5.1. No HTTP request begins with it. */
const HANDSHAKE = 0x16

export class TlsServer extends Server {
  readonly #tls
  /** Connections that HTTP does not know yet, by the client's address and port. */
  readonly #arriving = new Map<string, Socket>()

  constructor({ cert, key }: Certificate, receive: RequestListener) {
    super(receive)
    const settings = { ALPNProtocols: ['http/1.1'], handshakeTimeout: LAN_LIMITS.handshakeMs }
    this.#tls = createServer({ cert, key, ...settings }, (socket) => this.#answer(socket))
    this.#tls.on('tlsClientError', (_error, socket) => socket.destroy())
  }

  override emit(event: string, ...values: unknown[]): boolean {
    if (event !== 'connection') return super.emit(event, ...values)
    this.#sort(values[0] as Socket)
    return true
  }

  /** Browsers open connections in advance. Those would delay the end of the server. */
  override closeIdleConnections(): void {
    for (const socket of this.#arriving.values()) socket.destroy()
    super.closeIdleConnections()
  }

  #sort(socket: Socket): void {
    const client = clientOf(socket)
    const end = () => socket.destroy()
    const timer = setTimeout(end, LAN_LIMITS.handshakeMs).unref()
    this.#arriving.set(client, socket)
    socket.on('error', end)
    socket.once('close', () => {
      clearTimeout(timer)
      if (this.#arriving.get(client) === socket) this.#arriving.delete(client)
    })
    socket.once('readable', () => {
      clearTimeout(timer)
      const first = socket.read() as Buffer | null
      if (first === null) return void end()
      socket.unshift(first)
      if (first[0] === HANDSHAKE) this.#tls.emit('connection', socket)
      else this.#answer(socket)
    })
  }

  #answer(socket: Socket): void {
    this.#arriving.delete(clientOf(socket))
    super.emit('connection', socket)
  }
}

const clientOf = ({ remoteAddress, remotePort }: Socket) => `${remoteAddress} ${remotePort}`
