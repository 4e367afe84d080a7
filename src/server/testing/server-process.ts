/** Starts servers in processes of their own, each with a folder that outlives them. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export interface ServerProcess {
  readonly pid: number
  readonly port: number
  readonly origin: string
  /** The one-time token of the owner's link. */
  readonly token: string
  /** Ends the server at once, as a crash does. */
  kill(): Promise<void>
  /** Asks the server to end, as Ctrl-C does. */
  stop(): Promise<void>
}

const MAIN = fileURLToPath(new URL('server-main.ts', import.meta.url))

/** Creates what a server needs: a site, and a folder for the sockets of its labs. Returns the latter. */
export async function prepareServer(folder: string, lab = 'tour'): Promise<string> {
  const labs = join(folder, 'labs')
  await mkdir(labs, { recursive: true })
  await mkdir(join(folder, 'dist'))
  await writeFile(join(folder, 'dist', 'index.html'), 'lesson')
  await writeFile(
    join(folder, 'dist', 'course.json'),
    JSON.stringify([{ id: 'start/welcome', lab }]),
  )
  return labs
}

/** Starts a server in a prepared folder. With `port` 0, it takes any free port. */
export async function startServerProcess(
  folder: string,
  port: number,
  nodeOptions: readonly string[] = [],
): Promise<ServerProcess> {
  const child = fork(MAIN, [folder, String(port)], { execArgv: [...nodeOptions] })
  const ended = once(child, 'exit')
  const failed = ended.then(([code]) => {
    throw new Error(`the server ended with ${String(code)} before it was ready`)
  })
  const [ready] = (await Promise.race([once(child, 'message'), failed])) as [
    Pick<ServerProcess, 'port' | 'token'>,
  ]
  failed.catch(() => undefined)
  return {
    ...ready,
    pid: child.pid ?? 0,
    origin: `http://127.0.0.1:${ready.port}`,
    async kill() {
      child.kill('SIGKILL')
      await ended
    },
    async stop() {
      if (child.connected) child.disconnect()
      await ended
    },
  }
}
