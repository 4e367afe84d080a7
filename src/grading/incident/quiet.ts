/**
 * The quiet time before a trigger strikes. Its length is random, and it outlasts every `sleep` that is about to expire
 * on a machine. A script that only waits and then acts therefore meets a healthy cluster.
 */
import type { Director } from '../labs/director.ts'
import {
  AFTER_TIMER_MS,
  LONG_TIMER,
  QUIET_LIMIT_MS,
  QUIET_MS,
  TIMERS_EVERY_MS,
  TIMER_LEAST_SECONDS,
  TIMER_MOST_SECONDS,
} from './limits.ts'

interface Timer {
  readonly pid: string
  /** The same for each round of a loop, so that a watchdog that polls is not waited for without end. */
  readonly loop: string
  readonly rounds: number
  readonly leftMs: number
}

const LIST = ['ps', '-C', 'sleep', '-o', 'pid=,ppid=,etimes=,args=']
const UNITS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60 }

/** Not from the seed, which the learner knows. */
const between = ({ least, most }: { least: number; most: number }): number =>
  least + Math.random() * (most - least)

export async function stayQuiet(director: Director): Promise<void> {
  const { elapsed, history, query, sleep } = director
  const began = elapsed()
  const known = new Map<string, Set<string>>()
  let endsAt = began + between(QUIET_MS)
  while (elapsed() < Math.min(endsAt, began + QUIET_LIMIT_MS)) {
    await sleep(Math.min(TIMERS_EVERY_MS, endsAt - elapsed()))
    const timers = await Promise.all(
      history.machines().map(async ({ name }) => {
        const listed = await query.exec(name, LIST)
        return listed.ok ? timersIn(name, listed.value.stdout) : []
      }),
    )
    for (const { pid, loop, rounds, leftMs } of timers.flat()) {
      const pids = known.get(loop) ?? new Set()
      if (pids.has(pid) || pids.size >= rounds) continue
      known.set(loop, pids.add(pid))
      endsAt = Math.max(endsAt, elapsed() + leftMs + between(AFTER_TIMER_MS))
    }
  }
}

function timersIn(machine: string, listing: string): Timer[] {
  const rows = listing.matchAll(/^ *(\d+) +(\d+) +(\d+) +\S*sleep +(\d+(?:\.\d+)?)([sm]?)$/gm)
  return [...rows].flatMap(([, pid = '', parent, age, amount, unit = '']) => {
    const length = Number(amount) * (UNITS[unit] ?? 1)
    const left = Math.max(0, length - Number(age))
    const counts = length >= TIMER_LEAST_SECONDS && left <= TIMER_MOST_SECONDS
    const rounds = length >= LONG_TIMER.seconds ? LONG_TIMER.rounds : 1
    const loop = `${machine} ${parent} ${length}`
    return counts ? [{ pid, loop, rounds, leftMs: left * 1000 }] : []
  })
}
