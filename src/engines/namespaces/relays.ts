/**
 * Connections between the agent and a node's network. A relay runs in the node's network namespace, so that its traffic
 * really crosses the node's link, but not in its PID namespace, so that root on the node can neither see nor kill it.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { HalabError } from '../../errors.ts'
import type { ExposeOptions } from '../types.ts'
import { watchFolder } from '../watch-folder.ts'
import { nsenter } from './command.ts'

export interface Relays {
  /** Returns the path of a Unix socket that leads to host:port as seen from the node. */
  to(target: { host: string; port: number }): Promise<string>
  /** Ends the relays to a host that is gone. */
  forget(host: string): void
  /** Opens a port on the node whose connections lead to a Unix socket of the agent. */
  from(port: number, socketPath: string, options?: ExposeOptions): Promise<void>
  signalAll(signal: 'SIGSTOP' | 'SIGCONT'): void
  end(): Promise<void>
}

/** Maximum number of connections of a relay at the same time, and the time limit for opening a connection. */
const MAX_CHILDREN = 64
const CONNECT_TIMEOUT_SECONDS = 2
const APPEAR_TIMEOUT_MS = 10_000
/** Flags of a listening Unix socket in /proc/net/unix (SO_ACCEPTCON). */
const LISTENING = '00010000'

/**
 * Reads commands from stdin: `number from to` starts a relay, and `end number` stops it. Forking this shell costs a
 * tenth of forking the agent.
 */
const STARTER = `
while read -r number from to; do
  if [ "$number" = end ]; then
    eval "kill -9 \\$relay$from; wait \\$relay$from"
  else
    socat "$from" "$to" &
    eval "relay$number=$!"
  fi
done
wait`

interface Relay {
  readonly path: string
  /** The number by which the starter knows the relay. */
  readonly number: number
}

export function createRelays(pid: number, folder: string): Relays {
  /** All relays that `to` has opened, by `host:port`. */
  const relays = new Map<string, Promise<Relay>>()
  let count = 0
  /**
   * The shell that starts the relays. It has a process group of its own, to which relays and their connections belong,
   * so all of them can be ended together.
   */
  let starter: ChildProcess | undefined

  const tell = (line: string): ChildProcess => {
    starter ??= startShell(pid)
    starter.stdin?.write(`${line}\n`)
    return starter
  }

  async function open(host: string, port: number): Promise<Relay> {
    demandAddress(host, port)
    const path = join(folder, `${host}_${port}.sock`)
    await mkdir(folder, { recursive: true })
    const number = (count += 1)
    const from = `UNIX-LISTEN:${path},fork,unlink-early,max-children=${MAX_CHILDREN},backlog=64`
    const to = `TCP:${host}:${port},connect-timeout=${CONNECT_TIMEOUT_SECONDS},nodelay`
    await appears(path, folder, tell(`${number} ${from} ${to}`))
    return { path, number }
  }

  async function end(relay: Promise<Relay>): Promise<void> {
    const { path, number } = await relay
    // Remove the socket. If another Pod gets the same address later, its connections must not go through the old relay.
    await rm(path, { force: true })
    tell(`end ${number}`)
  }

  return {
    async to({ host, port }) {
      const key = `${host}:${port}`
      const known = relays.get(key)
      if (known) return (await known).path
      const relay = open(host, port)
      relays.set(key, relay)
      relay.catch(() => relays.delete(key))
      return (await relay).path
    },
    forget(host) {
      for (const [key, relay] of relays) {
        if (!key.startsWith(`${host}:`)) continue
        relays.delete(key)
        end(relay).catch(() => undefined)
      }
    },
    async from(port, socketPath, { host, signal } = {}) {
      if (signal?.aborted) return
      const bind = host === undefined ? '' : `,bind=${host}`
      const from = `TCP-LISTEN:${port}${bind},fork,reuseaddr,max-children=${MAX_CHILDREN},backlog=64,nodelay`
      const number = (count += 1)
      tell(`${number} ${from} UNIX-CONNECT:${socketPath}`)
      signal?.addEventListener('abort', () => tell(`end ${number}`), { once: true })
    },
    signalAll(signal) {
      if (starter) signalGroup(starter, signal)
    },
    end: () =>
      new Promise((resolve) => {
        if (!starter || starter.exitCode !== null || starter.signalCode !== null) return resolve()
        starter.once('exit', () => resolve())
        if (!signalGroup(starter, 'SIGKILL')) resolve()
      }),
  }
}

function startShell(pid: number): ChildProcess {
  const shell = spawn('nsenter', [...nsenter.network(pid), '/bin/sh', '-c', STARTER], {
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { PATH: process.env['PATH'] ?? '' },
    detached: true,
  })
  shell.on('error', () => undefined)
  shell.stdin.on('error', () => undefined)
  // Turn off Node.js's warning about more than ten listeners: each relay listens for the shell's exit while it is being
  // opened, and there may be one relay for each Pod.
  shell.setMaxListeners(0)
  return shell
}

/**
 * Throws HalabError `bad-address` unless host and port are valid. The host may come from a Pod that a learner wrote,
 * and it becomes part of a shell's input, of an address for socat and of a file name.
 */
function demandAddress(host: string, port: number): void {
  if (/^[\w.-]+$/.test(host) && Number.isInteger(port) && port > 0 && port < 65_536) return
  throw new HalabError(
    'bad-address',
    `${JSON.stringify(host)}, port ${port}, is not a valid address`,
  )
}

function signalGroup(leader: ChildProcess, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(-(leader.pid ?? 0), signal)
  } catch {
    return false
  }
}

/** Resolves when the relay has created its socket and listens. This uses inotify instead of a fixed delay. */
function appears(path: string, folder: string, by: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    let again: NodeJS.Timeout | undefined
    let isOver = false
    const watcher = watchFolder(folder, look)
    const done = (settle: () => void) => {
      isOver = true
      watcher.close()
      clearTimeout(timer)
      clearTimeout(again)
      by.off('exit', ended)
      settle()
    }
    const ended = () =>
      done(() =>
        reject(new HalabError('relay-failed', 'the node is powered off, or its network is gone')),
      )
    function look() {
      clearTimeout(again)
      if (isOver || !existsSync(path)) return
      if (takesConnections(path, by)) done(resolve)
      else again = setTimeout(look, 1)
    }
    const timer = setTimeout(ended, APPEAR_TIMEOUT_MS)
    by.once('exit', ended)
    look()
  })
}

/**
 * Whether a socket accepts connections. It is not enough that its file exists, because the file appears a moment before
 * the socket listens. `by`: a process in the socket's network namespace. Its /proc/PID/net/unix lists the sockets there.
 */
function takesConnections(path: string, by: ChildProcess): boolean {
  try {
    const sockets = readFileSync(`/proc/${by.pid}/net/unix`, 'utf8').split('\n')
    return sockets.some((line) => line.endsWith(` ${path}`) && line.split(' ')[3] === LISTENING)
  } catch {
    return false
  }
}
