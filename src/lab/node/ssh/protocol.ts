/**
 * The protocol between the lab's `ssh` and its listener. Each frame consists of a type byte, a length (uint32, big
 * endian) and a payload. The client's first frame is a hello, and the listener's last frame is an exit. A lab does not
 * use a real sshd, because sshd has to set groups, which root may not do in a namespace that maps a single uid.
 */
export const FRAME = {
  /** client → listener, JSON: SshHello */
  hello: 1,
  /** client → listener: standard input; an empty frame is its end. */
  stdin: 2,
  /** client → listener, JSON: {cols, rows} */
  resize: 3,
  /** client → listener: name of a signal */
  signal: 4,
  /** listener → client */
  stdout: 5,
  stderr: 6,
  /** listener → client, JSON: {code, signal} */
  exit: 7,
  /** listener → client: the reason as a sentence; then the connection ends. */
  refused: 8,
  /** listener → client: how many bytes of standard input were accepted, as a decimal. */
  taken: 9,
} as const

export interface SshHello {
  readonly key: string
  /** The command line to run. If absent, a login shell is started. */
  readonly command?: string
  /** Size of the client's terminal. If present, the program gets a pty. */
  readonly size?: { readonly cols: number; readonly rows: number }
  readonly term?: string
  /** The seat of the team's member in whose terminal the client runs. */
  readonly seat?: string | undefined
}

export const SSH_PORT = 22
export const MAX_FRAME_BYTES = 1 << 20
/**
 * How many bytes of standard input the client sends before the program has accepted them. The client keeps all further
 * input. So the listener can always read from the connection, and notices a signal or the client's end even while the
 * program reads nothing.
 */
export const INPUT_WINDOW_BYTES = 1 << 20

export function frame(type: number, payload: Uint8Array | string = ''): Buffer {
  const body = Buffer.from(payload as string)
  const head = Buffer.alloc(5)
  head.writeUInt8(type, 0)
  head.writeUInt32BE(body.length, 1)
  return Buffer.concat([head, body])
}

/** Returns a function that takes bytes and calls `onFrame` with complete frames. Throws if a frame is too large. */
export function frameReader(
  onFrame: (type: number, payload: Buffer) => void,
): (chunk: Buffer) => void {
  let rest: Buffer = Buffer.alloc(0)
  return (chunk) => {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk])
    while (rest.length >= 5) {
      const length = rest.readUInt32BE(1)
      if (length > MAX_FRAME_BYTES) throw new Error('frame too large')
      if (rest.length < 5 + length) return
      const type = rest.readUInt8(0)
      const payload = rest.subarray(5, 5 + length)
      rest = rest.subarray(5 + length)
      onFrame(type, payload)
    }
  }
}
