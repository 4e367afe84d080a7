/** Starts a separate halab for the tests. Its state and the sockets of its labs are apart from those of the user. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as delay } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { execa } from 'execa'
import { keepArchives } from '../../src/lab/agent/testing/keep-archives.ts'
import { resolveSets, resolveToolchain } from '../../src/install/toolchain/index.ts'

const PROGRAM = fileURLToPath(new URL('../../halab', import.meta.url))

export interface Halab {
  /** The port on which the server listens. A proxy in front of it has a port of its own. */
  readonly port: number
  /** The folder with progress and run archives. */
  readonly state: string
  /** Returns the address of a lesson, with a fresh one-time token. */
  link(path: string): Promise<string>
  /** Runs `halab ARGS` for the labs of these tests. Resolves with the standard output. */
  cli(...args: string[]): Promise<string>
  /** Kills the server, waits for `ms`, and restarts the server at the same address. */
  loseServer(ms: number): Promise<void>
  stop(): Promise<void>
}

interface ServerFile {
  readonly url: string
  readonly port: number
}

export interface HalabOptions {
  /** Https origin of the proxy in front of the server, if there is one. */
  readonly publicOrigin?: string
  /** Folder of a course to serve instead of halab's. */
  readonly course?: string
  /** A database with which the server starts. It gets a copy. */
  readonly database?: string
  /** Further options of `halab serve`. */
  readonly args?: readonly string[]
  /** The words before `halab` in every command, such as those that enter a namespace. */
  readonly within?: readonly string[]
  /** A file of `halab backup`, which is restored before the server starts. */
  readonly backup?: string
  /** Further environment variables. */
  readonly env?: NodeJS.ProcessEnv
}

/** Starts halab. It starts no labs in advance, because these would slow down most tests. */
export async function startHalab(options: HalabOptions = {}): Promise<Halab> {
  const { publicOrigin, course, database, env: given, args: more = [], within = [] } = options
  const [program, ...first] = [...within, PROGRAM]
  // The server would install the programs in the background, and the first tests would run out of time.
  await resolveToolchain()
  await resolveSets(['crictl'])
  const folder = await mkdtemp(join(tmpdir(), 'halab-e2e-'))
  const env = {
    ...process.env,
    // Tests choose their own number of labs, whatever the machine.
    HALAB_MAX_LABS: '0',
    ...given,
    // These tests must not depend on the container engine of this machine, so they get an address without one.
    DOCKER_HOST: 'unix:///nowhere/docker.sock',
    HALAB_STATE: join(folder, 'state'),
    HALAB_RUNTIME: join(folder, 'run'),
    ...(publicOrigin !== undefined && { HALAB_PUBLIC_ORIGIN: publicOrigin }),
  }
  if (database !== undefined) await cp(database, join(env.HALAB_STATE, 'halab.sqlite'))
  if (options.backup !== undefined) await execa(PROGRAM, ['restore', options.backup], { env })
  const serve = async (port: string) => {
    const own = course === undefined ? [] : ['--course', course]
    const words = ['serve', '--port', port, '--pool', '0', '--json', ...own, ...more]
    const started = spawn(program, [...first, ...words], {
      env,
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    await firstLine(started)
    return started
  }
  const serverFile = async () =>
    JSON.parse(await readFile(join(folder, 'state', 'server.json'), 'utf8')) as ServerFile
  let server = await serve('0')
  const { port } = await serverFile()
  const cli = async (...args: string[]) => {
    const { stdout } = await execa(program, [...first, ...args], { env, reject: false })
    return stdout
  }
  return {
    port,
    state: env.HALAB_STATE,
    cli,
    async link(path) {
      const link = new URL((await serverFile()).url)
      link.pathname = path
      link.search = '?renderer=dom'
      return link.href
    },
    async loseServer(ms) {
      const ended = once(server, 'exit')
      server.kill('SIGKILL')
      await ended
      await delay(ms)
      server = await serve(String(port))
    },
    async stop() {
      const ended = once(server, 'exit')
      server.kill('SIGTERM')
      await ended
      // This comes last, because a server with a class would start new labs.
      await cli('down', '--all')
      await keepArchives(env.HALAB_STATE)
      await rm(folder, { recursive: true, force: true })
    },
  }
}

/** Waits for the line of JSON that says where the server listens. */
async function firstLine(server: ChildProcess): Promise<void> {
  if (!server.stdout) throw new Error('The server has no standard output')
  for await (const line of createInterface({ input: server.stdout })) {
    if (line.startsWith('{')) return
  }
  throw new Error(`halab serve ended with status ${server.exitCode ?? 'unknown'}`)
}
